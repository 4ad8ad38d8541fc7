#pragma once
// The health checks that judge a change over time. They see what users feel, whatever the cause.

#include "actors/runtime/durations.hpp"
#include "messages/base/health_check.hpp"
#include "messages/base/types.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <span>

namespace hearth::health {

/// DelayTrend is a check that fails while more than one piece of work in twenty has failed or was
/// late. Call `look` about once a second.
class DelayTrend {
 public:
  static constexpr Millis window{15'000};

  /// The check `requests` of a directory or an edge.
  [[nodiscard]] static DelayTrend of_requests();
  /// The check `syncs` of a directory or a super-peer.
  [[nodiscard]] static DelayTrend of_syncs();

  /// Both counts are totals since the process started.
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
    double late_seconds = 0;  ///< One of `Durations::bounds`.
    std::uint64_t bad_least = 0;
    const char* problem = "";
  };
  explicit DelayTrend(const Rule& rule) : rule_(rule) {}

  Rule rule_;
  std::deque<Totals> looks_;
};

/// HomeTrend is the check `homes` of a directory. Servers that reach each other cannot tell in any
/// other way that households do not reach them. Call `look` about once a second.
class HomeTrend {
 public:
  /// Homes that are switched off for the night do not halve within this time.
  static constexpr Millis window{60'000};
  /// After this time, the homes that are left count as the usual number.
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

  std::deque<Count> peaks_;  ///< Of the window, falling. The last is the newest look.
};

/// The check `restarts` judges this many starts, and so one crash fewer.
inline constexpr std::size_t starts_judged = 4;

/// The check `restarts` of a server. `ages` say how long ago its process has started since the last
/// clean stop, with the present start last. It fails after three crashes in quick succession, until
/// the process has outlived each of those runs.
[[nodiscard]] HealthCheck restart_check(std::span<const Millis> ages);

}  // namespace hearth::health
