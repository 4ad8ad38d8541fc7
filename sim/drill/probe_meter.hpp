#pragma once

#include "messages/base/types.hpp"
#include "sim/drill/plan.hpp"
#include "sim/drill/reading.hpp"
#include "sim/drill/user_waits.hpp"

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::drill {

/// ProbeMeter turns what users experience into the probes, for simulated and live runs alike. Each
/// `began` is followed by `ended` or `dropped`. It keeps observations for the longest window of the
/// bounds, for at least a minute, and those of commands and edges for the whole run. It is not
/// thread-safe.
class ProbeMeter final {
 public:
  /// A longer wait for a page or for bytes is a failure. docs/drills/report.md has all deadlines.
  static constexpr Millis deadline{1000};
  /// A shorter silence of a stream is not a gap.
  static constexpr Millis gap_min{200};
  /// A player starts when it has so much of its media. An opening lasts until then.
  static constexpr Millis start_buffer{1000};

  /// The bounds supply the windows and deadlines.
  void set_bounds(std::vector<SteadyState> bounds);
  /// Empties the windows. Waits in progress continue.
  void clear();
  /// Time before `now` does not count towards any wait.
  void restart_waits(Instant now);

  void began(const Wait& wait, Instant at);
  /// `took` is empty if the request failed. A failed opening or gap is a failed stream.
  void ended(const Wait& wait, Instant at, std::optional<Millis> took);
  /// Ends a wait that counts neither as a success nor as a failure.
  void dropped(const Wait& wait);
  /// Drops the waits and streams of a client that died.
  void drop_client(std::uint64_t client);

  /// The player of an open stream had too few bytes to keep its bit rate.
  void stream_starved(std::uint64_t stream, Instant at);
  void stream_completed(std::uint64_t stream, Instant at);
  /// One step of playback. All steps are equally long.
  void player_stepped(Instant at, bool waited);
  void saw_presence_age(Instant at, double age_ms);

  /// Without `window` it uses that of the probe's first bound, or the default. The reading is empty
  /// for the running totals, which the caller counts.
  [[nodiscard]] Reading read(std::string_view probe, Instant now,
                             std::optional<Millis> window = {}) const;

  /// Hears of every wait that ends here. Retries, which no probe counts, are told to it directly.
  [[nodiscard]] UserWaits& users() { return users_; }
  /// The same with the waits in progress, as if the run ended `now`.
  [[nodiscard]] UserWaits users_at(Instant now) const;

 private:
  using Timed = std::pair<Instant, double>;
  using Series = std::deque<Timed>;
  using Observations = std::vector<Observation>;
  using LastPages = std::map<std::uint64_t, Timed>;

  struct Span {
    Instant now;
    Millis window;
  };
  struct OpenStream {
    std::uint64_t client = 0;
    std::optional<Instant> starved_at;
    Instant starved_since = {};  ///< When the player began to run short again and again.
  };

  void tell_users(const Wait& wait, UserWaits::Span span, bool is_served);
  void add(Series& series, Instant at, double value) const;
  [[nodiscard]] static Observations within(const Series& series, Span span);
  [[nodiscard]] const SteadyState* bound_on(std::string_view probe) const;
  [[nodiscard]] Millis deadline_of(Wait::Kind kind) const;
  [[nodiscard]] Observations durations(Wait::Kind kind, Span span, Millis waiting_over) const;
  [[nodiscard]] Observations successes(Wait::Kind kind, Span span) const;
  [[nodiscard]] Observations late_openings(Span span) const;
  [[nodiscard]] Observations served(LastPages pages, std::uint64_t Wait::*key, Instant now) const;
  [[nodiscard]] Observations streams(Span span) const;
  [[nodiscard]] Reading commit_times(Span span) const;

  std::vector<SteadyState> bounds_;
  Millis retention_{60'000};
  std::optional<Instant> restarted_at_;
  std::multimap<Wait, Instant> waiting_;
  std::map<Wait::Kind, Series> durations_;
  std::map<std::uint64_t, OpenStream> open_streams_;
  std::map<std::uint64_t, std::set<std::uint64_t>> streams_by_client_;  ///< Ended ones too.
  LastPages pages_by_home_;
  LastPages pages_by_client_;
  Series stream_ends_;
  Series player_steps_;
  Series presence_ages_;
  UserWaits users_;
};

}  // namespace hearth::drill
