#pragma once

#include "actors/home/home_ports.hpp"
#include "actors/home/revocation_port.hpp"
#include "actors/runtime/step.hpp"
#include "messages/home/access_commands.hpp"

#include <cstddef>
#include <utility>
#include <vector>

namespace hearth::home {

class GrantLog;
class LibraryMachine;

/// RevocationLedger writes what a home takes away to its `RevocationPort`, and repeats it in a log
/// that lacks it: one that was restored, copied back, or could not be written. Each stream has a
/// row for each revocation that it has applied. Call `recover`, and then the `repeat` functions.
class RevocationLedger {
 public:
  using Appends = std::vector<storage::Append>;
  /// Above so many subjects, the older half of the ended grants and removed history entries go.
  static constexpr std::size_t subjects_max = 8192;

  explicit RevocationLedger(RevocationPort port) : port_(std::move(port)) {}

  [[nodiscard]] Result<void> recover(const storage::LogReader& log);
  /// Ends and limits the grants. It adds none, so that a record cannot let anybody in.
  void repeat_in(GrantLog& grants, Appends& appends) const;
  /// Repeats everything but the revocations of devices, for which see `lacks_devices`.
  void repeat(GrantLog& grants, LibraryMachine& library, Effects<HomeCommand>& effects) const;
  /// Whether the log's history of the account may lack revoked devices or shares.
  [[nodiscard]] bool lacks_devices() const { return due_.contains(devices_subject); }
  [[nodiscard]] bool is_paused() const { return port_.is_paused(); }

  /// Records what a successful `question` of `account` has taken away with the appends from the
  /// index `first` on. Errors: those of `RevocationPort::keep`.
  [[nodiscard]] Result<void> note(const LibraryQuestion& question, const AccountId& account,
                                  std::size_t first, WallTime now, Appends& appends);
  void note_devices(WallTime now, Appends& appends);

 private:
  [[nodiscard]] Result<void> keep(Revocations news, WallTime now, Appends& appends);
  void forget_oldest(Appends& appends);

  RevocationPort port_;
  Revocations due_;  ///< Those that the log lacked at the start.
};

}  // namespace hearth::home
