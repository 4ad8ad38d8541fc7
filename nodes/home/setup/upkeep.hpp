#pragma once

#include "messages/base/health_check.hpp"
#include "nodes/common/sandbox/program_run.hpp"
#include "nodes/home/setup/program_watch.hpp"

#include <atomic>
#include <chrono>
#include <functional>
#include <mutex>
#include <optional>
#include <string>

namespace hearth::setup {

struct NewerRelease {
  std::string version;
  std::string site;  ///< The URL of the service's site.
  friend bool operator==(const NewerRelease&, const NewerRelease&) = default;
};

struct UpkeepStatus {
  HealthChecks problems;
  std::optional<NewerRelease> newer;
  bool can_restart = false;  ///< A new program is installed, and waits until nothing plays.
};

/// Upkeep knows what a home has to say about its installation and its computer, and decides when
/// the home restarts or stops for that. The home's main thread calls `poll` about every second, and
/// `note_failed_start`. Any thread may call the rest.
class Upkeep final {
 public:
  enum class Due : std::uint8_t { nothing, restart, stop };

  /// How old the knowledge of releases may be: in any case, while an owner has the app open, and
  /// when the owner has the home check itself.
  static constexpr Millis release_age_max = std::chrono::hours(24);
  static constexpr Millis release_age_shown = std::chrono::hours(1);
  static constexpr Millis release_age_checked{5000};

  struct Options {
    std::filesystem::path program;
    bool only_reports = false;  ///< A host program or a supervisor owns the process.
    /// Hears each new finding once.
    std::function<void(const std::string& check, const std::string& text)> warning;
    std::function<void()> changed;  ///< Called when `status` has other problems or another release.
  };

  explicit Upkeep(Options options);

  /// `edge_file` names the service's domain, if it exists. It is empty for a standalone home.
  [[nodiscard]] Due poll(const std::filesystem::path& edge_file);
  void note_failed_start(const std::string& why);

  void note_use(bool is_in_use, bool may_sleep);
  /// Has the service asked, unless that was done within `age`.
  void refresh_release(Millis age);
  /// Lets the restart for a new program come even while something plays.
  void request_restart() { is_restart_wanted_ = true; }
  void request_stop() { is_stop_wanted_ = true; }

  [[nodiscard]] UpkeepStatus status() const;
  [[nodiscard]] const std::filesystem::path& program() const { return program_.path(); }

 private:
  void ask_service(const std::filesystem::path& edge_file, Instant now);
  void take_release();
  [[nodiscard]] std::optional<HealthCheck> program_problem() const;
  void publish_status();

  Options options_;
  ProgramWatch program_;
  std::optional<sandbox::ProgramRun> question_;
  std::optional<NewerRelease> newer_;
  std::string reported_;
  std::atomic<bool> is_in_use_ = false;
  std::atomic<bool> may_sleep_ = false;
  std::atomic<bool> is_restart_wanted_ = false;
  std::atomic<bool> is_stop_wanted_ = false;

  mutable std::mutex mutex_;  ///< Guards the rest.
  UpkeepStatus status_;
  std::optional<Instant> asked_at_;
  Instant ask_at_;
};

}  // namespace hearth::setup
