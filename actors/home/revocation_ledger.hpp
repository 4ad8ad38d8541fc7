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

/// RevocationLedger keeps a revocation in force even if the home's log loses it, as a log does that
/// was restored, copied back, or could not be written. The node keeps a record of revocations
/// outside the log. The ledger holds a copy of that record, and the answers that wait for the node
/// to write it. For each subject, the log has a row with the time of the last revocation that the
/// log has applied. A recorded revocation whose row is missing or older is due, and `repeat`
/// applies it again.
///
/// At startup, call `recover` and then `repeat`. For each question, call `note` if the question has
/// succeeded, and then always `send` or `send_nothing`. A revocation takes effect in its own step,
/// and only its answer waits for the record. When the node sends `RevocationsRecorded`, call `take`
/// and then `repeat` again.
class RevocationLedger {
 public:
  using Appends = std::vector<storage::Append>;
  using Answer = std::variant<Reply, LocalAnswer>;

  explicit RevocationLedger(RevocationPort port) : port_(std::move(port)) {}

  [[nodiscard]] Result<void> recover(const storage::LogReader& log);
  /// Ends or limits the grants whose revocations are due. It never gives access, so a record cannot
  /// let anybody in. Without a `library` it cannot compare folders, so a person keeps their folders
  /// if both the log and the record name some.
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
  Revocations due_;  ///< The recorded revocations that the log has not applied.
  std::uint64_t id_last_ = 0;
  std::uint64_t id_for_answer_ = 0;  ///< The command that the next answer must wait for, or 0.
  std::map<std::uint64_t, Answer> held_;
};

}  // namespace hearth::home
