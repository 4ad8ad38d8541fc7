#pragma once

#include "actors/home/home_ports.hpp"
#include "actors/home/reachability.hpp"
#include "nodes/common/health/health_monitor.hpp"
#include "nodes/common/http/event_loop.hpp"
#include "nodes/home/local/stream_server.hpp"
#include "nodes/home/media/media_source.hpp"
#include "nodes/home/media/slow_films.hpp"

#include <atomic>
#include <filesystem>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>

namespace hearth::cli {

void show_streams(Metrics& metrics, const home::StreamServerStats& stats);

/// Returns `checks` and one more for each pair of a name and a problem that is not empty.
[[nodiscard]] HealthChecks with_problems(HealthChecks checks,
                                         const std::map<std::string, std::string>& problems);

/// Logs that a media folder is missing or back.
void log_notice(const home::LibraryNotice& notice);
/// Logs the alarm, and returns its message.
[[nodiscard]] std::string log_alarm(const Error& why);

/// ConversionHealth reports that the home cannot convert a film as fast as it plays.
class ConversionHealth final : public HealthSource, public media::SlowFilms {
 public:
  /// Sets `slow_percent` in the films of an answer, so that every protocol can choose by it.
  [[nodiscard]] home::LocalAnswer marked(home::LocalAnswer given) const;
  [[nodiscard]] HealthChecks checks() const override;
  void publish(Metrics& /*metrics*/) const override {}
};

/// FolderHealth reports that a media folder, or a drive inside one, is missing.
class FolderHealth final : public HealthSource {
 public:
  /// Asks `library` again if `notice` may change the answer. Any thread. It must outlive `loop`'s
  /// last task.
  void follow(const home::LibraryNotice& notice, http::EventLoop& loop, media::MediaSource& library,
              const NodeId& home);
  [[nodiscard]] HealthChecks checks() const override;
  void publish(Metrics& /*metrics*/) const override {}

 private:
  std::atomic<bool> has_missing_ = false;
};

/// HomeHealth reports whether anybody can reach a home, and if not, why and what to do. It also
/// notes in the data folder, and tells `revoked`, whether the home is out of its account.
class HomeHealth final : public HealthSource {
 public:
  HomeHealth(std::filesystem::path data, std::function<void()> revoked);

  /// Takes a change from the home's actor, and logs a correction of its time. Any thread.
  void take(const home::Reachability& state);

  [[nodiscard]] HealthChecks checks() const override;
  void publish(Metrics& metrics) const override;
  void poll(Instant now) override;

 private:
  std::filesystem::path data_;
  std::function<void()> revoked_;
  std::optional<bool> is_revoked_;  ///< As it was last noted.
  mutable std::mutex mutex_;
  home::Reachability state_;
};

}  // namespace hearth::cli
