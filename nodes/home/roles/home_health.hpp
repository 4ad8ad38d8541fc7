#pragma once

#include "actors/home/home_ports.hpp"
#include "actors/home/reachability.hpp"
#include "nodes/common/health/health_monitor.hpp"
#include "nodes/home/media/slow_films.hpp"

#include <mutex>
#include <string>

namespace hearth::cli {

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

/// HomeHealth reports whether anybody can reach a home, and if not, why and what to do.
class HomeHealth final : public HealthSource {
 public:
  /// Takes a change from the home's actor, and logs a correction of its time. Any thread.
  void take(const home::Reachability& state);

  [[nodiscard]] HealthChecks checks() const override;
  void publish(Metrics& metrics) const override;

 private:
  mutable std::mutex mutex_;
  home::Reachability state_;
};

}  // namespace hearth::cli
