#pragma once

#include "actors/runtime/step.hpp"
#include "messages/fleet/fleet_messages.hpp"

#include <optional>
#include <variant>
#include <vector>

namespace hearth::fleet {

/// A directory's answer, verified.
struct Joined {
  Bytes signed_list;
  seal::NodeList list;
  Bytes permit;
};

/// JoinMachine sends one `ChangeFleet` to one directory after the other, until one grants it. It
/// emits exactly one command. All members try the directories in the same order, which makes
/// concurrent amendments rare.
///
/// Errors: the refusal that says most, or `unreachable`. A directory that is too old or accepts no
/// tokens gives `actor_unknown`, and one whose list is older than ours `sequence_moved`.
class JoinMachine {
 public:
  using External = std::monostate;
  using Command = Result<Joined>;
  using Effects = hearth::Effects<Command>;
  static constexpr const char* name = "joiner";

  /// How long a directory may take to connect before a later one is asked in its place.
  static constexpr Millis turn{1000};
  /// No directory is waited for after this time.
  static constexpr Millis patience{4000};

  struct Config {
    NodeId self;  ///< The throw-away client that the proofs name.
    std::vector<SigningKey> roots;
    seal::NodeList nodes;
    ChangeFleet request;
  };

  explicit JoinMachine(Config config);

  [[nodiscard]] static Result<void> recover(const storage::LogReader& /*log*/) { return {}; }
  [[nodiscard]] Effects start(Instant now);
  [[nodiscard]] Effects step(const PeerUp& up, Instant now);
  [[nodiscard]] Effects step(const Answered& answer, Instant now);
  [[nodiscard]] Effects step(const TimerFired& fired, Instant now);
  /// A lost session fails the request that is under way. Nobody may send it anything.
  [[nodiscard]] static Effects step(const PeerDown& /*down*/, Instant /*now*/) { return {}; }
  [[nodiscard]] static Effects step(const Delivered& /*message*/, Instant /*now*/) { return {}; }
  [[nodiscard]] static Effects step(const External& /*input*/, Instant /*now*/) { return {}; }

 private:
  struct Directory {
    NodeId id;
    bool is_up = false;
  };

  [[nodiscard]] Effects advance(Instant now);
  [[nodiscard]] Result<Joined> verified(const Result<Envelope>& answer) const;
  void note(const Error& error);

  Config config_;
  std::vector<Directory> untried_;
  Instant began_{};
  bool is_asking_ = false;
  bool is_done_ = false;
  Error failure_{ErrorCode::unreachable, "no directory answered"};
};

}  // namespace hearth::fleet
