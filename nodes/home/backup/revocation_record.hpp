#pragma once

#include "actors/home/revocation_port.hpp"
#include "messages/base/ids.hpp"
#include "nodes/common/health/health_monitor.hpp"
#include "nodes/home/backup/choice_limits.hpp"

#include <filesystem>
#include <functional>
#include <memory>
#include <string>

namespace hearth::backup {

/// RevocationRecord keeps the files `revocations` of a running home: in its data folder, the state
/// folder and the backup folder. It holds one `RevocationFile` in memory, into which it merges
/// those files, the machine's revocations and every saved choice. Each folder has a thread that
/// writes the file from that copy, so a disk that hangs holds up no other. If a file shows that a
/// choice gives something that was withdrawn, the choice is narrowed before the new limit is
/// stored. The record is also the health check "original".
///
/// Call `start`, then `port` once to make the machine, then `record` for each of the machine's
/// commands, and finally `stop`. `Ports::tell` answers a command when the write in the data folder
/// has ended, and the writes in the other two folders have ended or have had two more seconds.
class RevocationRecord final : public cli::HealthSource {
 public:
  /// Any thread calls these, until `stop` has returned. They must not block.
  struct Ports {
    std::function<void(home::RevocationsRecorded)> tell;
    std::function<void()> want_backup;
    /// The parts that have read this choice must start again.
    std::function<void(const NarrowedChoice&)> narrowed;
  };

  RevocationRecord(const std::filesystem::path& data, const NodeId& home, bool is_log_read_only,
                   Ports ports);
  RevocationRecord(const RevocationRecord&) = delete;
  RevocationRecord& operator=(const RevocationRecord&) = delete;
  ~RevocationRecord() override { stop(); }

  /// Learns from the other files, and renews the marks of the folders. Returns whether a choice was
  /// narrowed. Errors: those of writing that choice.
  [[nodiscard]] Result<bool> start();
  /// Renews the marks again, and ends the threads. One whose disk hangs is left behind.
  void stop();

  /// For one machine. Call it after `start`.
  [[nodiscard]] home::RevocationPort port() const;
  /// Returns at once. Any thread.
  void record(home::RecordRevocations order);
  /// Names the folders that lack something which was taken away after `since`. Any thread.
  [[nodiscard]] std::string lacking(Instant since) const;

  [[nodiscard]] HealthChecks checks() const override;
  void publish(Metrics& /*metrics*/) const override {}
  void poll(Instant now) override;

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace hearth::backup
