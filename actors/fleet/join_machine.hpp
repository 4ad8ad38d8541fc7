#pragma once

#include "actors/runtime/step.hpp"
#include "messages/fleet/fleet_messages.hpp"

#include <optional>
#include <variant>
#include <vector>

namespace hearth::fleet {

struct Joined {
  Bytes signed_list;
  seal::NodeList list;
  Bytes permit;
};

/// JoinMachine asks each directory in turn to add or remove a super-peer, or to authorise an edge
/// proxy, until one does, and emits one result. It stores nothing, and verifies the answer with the
/// root keys. All callers use the same order, which makes concurrent edits of the node list rare.
///
/// Errors: the most informative refusal, or `unreachable`. A directory that accepts no tokens
/// gives `actor_unknown`, and one with an older node list gives `sequence_moved`.
class JoinMachine {
 public:
  using External = std::monostate;
  using Command = Result<Joined>;
  using Effects = hearth::Effects<Command>;
  static constexpr const char* name = "joiner";

  /// How long a directory may take to connect before a later one is asked in its place.
  static constexpr Millis turn{1000};
  /// The overall timeout for directories to connect.
  static constexpr Millis patience{4000};

  struct Config {
    NodeId self;  ///< The throwaway id that we connect with. The signatures in `request` cover it.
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
  /// Does nothing, because a lost session also fails the pending request, through `Answered`.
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
