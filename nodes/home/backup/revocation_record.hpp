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
/// folder and the backup folder. Each has a thread of its own, so a disk that hangs holds up no
/// other. It records the machine's revocations and every saved choice, and takes from the choices
/// what any of the files knows to be withdrawn. It is the health check "original".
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
