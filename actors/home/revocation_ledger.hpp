#pragma once

#include "actors/home/home_ports.hpp"
#include "actors/home/revocation_port.hpp"
#include "actors/runtime/step.hpp"
#include "messages/home/access_commands.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <variant>
#include <vector>

namespace hearth::home {

class GrantLog;
class LibraryMachine;

/// RevocationLedger has the node record what a home takes away, and repeats it in a log that lacks
/// it: one that was restored, copied back, or could not be written. Each stream has a row for each
/// revocation that it has applied. A revocation takes effect in its own step, and only its answer
/// waits for the record. Call `recover`, and then the `repeat` functions.
class RevocationLedger {
 public:
  using Appends = std::vector<storage::Append>;
  using Answer = std::variant<Reply, LocalAnswer>;

  explicit RevocationLedger(RevocationPort port) : port_(std::move(port)) {}

  [[nodiscard]] Result<void> recover(const storage::LogReader& log);
  /// Ends and limits the grants. It gives nothing, so that a record cannot let anybody in. Without
  /// a `library`, it passes over the persons who have some folders both in the log and the record.
  void repeat_in(GrantLog& grants, const LibraryMachine* library, Appends& appends) const;
  /// Repeats everything but the revocations of devices, for which call `lacks_devices` first.
  void repeat(GrantLog& grants, LibraryMachine& library, Effects<HomeCommand>& effects);
  /// Whether the log's history of the account may lack revoked devices or shares.
  [[nodiscard]] bool lacks_devices() const { return due_.contains(devices_subject); }
  [[nodiscard]] bool is_paused() const { return port_.is_paused(); }

  /// Records what a successful `question` of `account` has taken away with the appends from the
  /// index `first` on. Call `send` with its answer next.
  void note(const LibraryQuestion& question, const AccountId& account, std::size_t first,
            WallTime now, Effects<HomeCommand>& effects);
  void note_devices(WallTime now, Effects<HomeCommand>& effects);
  /// Sends `answer`, or holds it until the revocations of its question are recorded.
  void send(Answer answer, Effects<HomeCommand>& effects);
  /// Takes the place of `send` for a question whose asker wants no answer.
  void send_nothing() { id_for_answer_ = 0; }
  /// Sends the answer that has waited. What the node has found is left for `repeat`.
  void take(const RevocationsRecorded& input, Effects<HomeCommand>& effects);

 private:
  /// Returns the id of the command, or 0 if there is nothing to record.
  std::uint64_t record(Revocations news, Effects<HomeCommand>& effects);
  Revocations merge(const Revocations& other, Appends& appends);

  RevocationPort port_;
  Revocations due_;  ///< Those that the log lacks.
  std::uint64_t id_last_ = 0;
  std::uint64_t id_for_answer_ = 0;  ///< From `note` until `send`.
  std::map<std::uint64_t, Answer> held_;
};

}  // namespace hearth::home
