#pragma once
// Health checks over a time window. They detect symptoms that users notice, whatever the cause.

#include "actors/runtime/durations.hpp"
#include "messages/base/health_check.hpp"
#include "messages/base/types.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <span>

namespace hearth::health {

/// DelayTrend is a check that fails while over 5 % of the operations in `window`, and at least
/// `Rule::bad_least` of them, failed or were slow. Call `look` about once a second.
class DelayTrend {
 public:
  static constexpr Millis window{15'000};

  /// Returns the health check `requests`, for users' requests that fail or take over 1.5 s.
  [[nodiscard]] static DelayTrend of_requests();
  /// Returns the health check `syncs`, for log writes that take over 0.5 s to reach the disk.
  [[nodiscard]] static DelayTrend of_syncs();

  /// Takes a sample. The histogram `served` and the count `failed` are totals since process start.
  void look(const Durations& served, std::uint64_t failed, Instant now);
  [[nodiscard]] HealthCheck check() const;

 private:
  struct Totals {
    Instant at;
    std::uint64_t all = 0;
    std::uint64_t bad = 0;
  };
  struct Rule {
    const char* check = "";
    /// Slower operations count as bad. It must be one of the histogram's `Durations::bounds`.
    double late_seconds = 0;
    std::uint64_t bad_least = 0;
    const char* problem = "";
  };
  explicit DelayTrend(const Rule& rule) : rule_(rule) {}

  Rule rule_;
  std::deque<Totals> looks_;
};

/// HomeTrend is a directory's check `homes`, which fails if most homes go offline at once: a sign
/// that households cannot reach the servers. Call `look` about once a second.
class HomeTrend {
 public:
  /// The check fails if most homes, and at least `lost_least`, go offline within this time. It is
  /// short, so that homes being switched off for the night do not trigger it.
  static constexpr Millis window{60'000};
  /// This long after most homes went offline, the lower count is normal and the check passes again.
  static constexpr Millis memory{3'600'000};
  static constexpr std::size_t lost_least = 4;

  void look(std::size_t homes_online, Instant now);
  [[nodiscard]] HealthCheck check() const;

 private:
  struct Count {
    Instant at;
    std::size_t homes = 0;
  };
  [[nodiscard]] bool has_fallen() const;

  /// A sliding-window maximum of online homes: the front is the peak, the back the newest sample.
  std::deque<Count> peaks_;
};

/// The check `restarts` judges the last four process starts, and so the three crashes between them.
inline constexpr std::size_t starts_judged = 4;

/// The check `restarts`. `ages` are the times since each start after the last clean stop, with the
/// current start last. The check fails after three runs in a row that crashed within two minutes,
/// until the process has run for 10 s longer than the longest of them.
[[nodiscard]] HealthCheck restart_check(std::span<const Millis> ages);

}  // namespace hearth::health
