#include "sim/drill/probe_meter.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstddef>

namespace hearth::drill {
namespace {

using Kind = Wait::Kind;

/// Commands, openings and TLS connections take several round trips: across regions, over a second
/// is normal.
constexpr Millis deadline_of_exchanges{1500};
constexpr Millis deadline_max{5000};
constexpr Millis window_min{1000};  ///< A shorter one would skip observations between samples.
constexpr Millis window_of_gaps{60'000};

Millis elapsed(Instant since, Instant now) {
  return std::chrono::duration_cast<Millis>(now - since);
}

Millis usual_deadline(Kind kind) {
  return kind == Kind::page || kind == Kind::gap ? ProbeMeter::deadline : deadline_of_exchanges;
}

std::uint64_t home_of(const Wait& wait) {
  return wait.kind == Kind::page || wait.kind == Kind::edge ? wait.subject : UserWaits::any_home;
}

double as_value(Millis time) {
  return static_cast<double>(time.count());
}

Reading mean_of(std::vector<Observation> observations) {
  if (observations.empty()) {
    return {};
  }
  double sum = 0;
  for (const auto& one : observations) {
    sum += one.value;
  }
  const auto mean = sum / static_cast<double>(observations.size());
  return {std::move(observations), mean, mean};
}

std::optional<double> nearest_rank(std::vector<double>& values, double share) {
  if (values.empty()) {
    return std::nullopt;
  }
  const auto rank = std::ceil(share * static_cast<double>(values.size()));
  const auto nth = values.begin() + static_cast<std::ptrdiff_t>(rank) - 1;
  std::nth_element(values.begin(), nth, values.end());
  return *nth;
}

Reading quantile_of(std::vector<Observation> observations, double share) {
  std::vector<double> values;
  values.reserve(observations.size());
  for (const auto& one : observations) {
    values.push_back(one.value);
  }
  const auto judged = nearest_rank(values, share);
  std::erase(values, Observation::failed);
  return {std::move(observations), nearest_rank(values, share), judged};
}

}  // namespace

void ProbeMeter::set_bounds(std::vector<SteadyState> bounds) {
  bounds_ = std::move(bounds);
  for (const auto& bound : bounds_) {
    retention_ = std::max(retention_, bound.window);
  }
}

void ProbeMeter::clear() {
  durations_.clear();
  stream_ends_.clear();
  player_steps_.clear();
  presence_ages_.clear();
}

void ProbeMeter::restart_waits(Instant now) {
  restarted_at_ = now;
  users_.restart(now);
  for (auto& [wait, since] : waiting_) {
    since = now;
  }
}

void ProbeMeter::began(const Wait& wait, Instant at) {
  waiting_.emplace(wait, at);
}

void ProbeMeter::ended(const Wait& wait, Instant at, std::optional<Millis> took) {
  if (took && restarted_at_) {
    took = std::min(*took, elapsed(*restarted_at_, at));
  }
  if (!took && wait.kind == Kind::edge && restarted_at_ && at - *restarted_at_ < deadline) {
    return dropped(wait);  // A leap of time takes every home offline, and browsers do not retry.
  }
  // A client can wait for several pages of one home. The duration tells which of them came; a
  // failure is taken to be the oldest.
  const auto [first, last] = waiting_.equal_range(wait);
  if (!took && wait.kind == Kind::page && first != last && first->second == restarted_at_ &&
      at - first->second < gap_min) {
    waiting_.erase(first);  // Its budget ran out in a leap of time, which nobody waited through.
    return;
  }
  const auto oldest = first == last ? at : first->second;
  const auto since = took ? at - *took : oldest;
  tell_users(wait, {since, at}, took.has_value());
  if (first != last) {
    waiting_.erase(std::min_element(first, last, [since](const auto& a, const auto& b) {
      return std::chrono::abs(a.second - since) < std::chrono::abs(b.second - since);
    }));
  }
  const auto value = took ? as_value(*took) : Observation::failed;
  if (wait.kind == Kind::command || wait.kind == Kind::edge) {
    durations_[wait.kind].emplace_back(at, value);  // An objective spans all faults, however long.
  } else {
    add(durations_[wait.kind], at, value);
  }
  if (wait.kind == Kind::page) {
    pages_by_home_[wait.subject] = pages_by_client_[wait.client] = {at, took ? 1.0 : 0.0};
  } else if (wait.kind == Kind::opening && took) {
    open_streams_[wait.subject] = {wait.client, std::nullopt};
    streams_by_client_[wait.client].insert(wait.subject);
  } else if (wait.kind == Kind::gap && !took) {
    open_streams_.erase(wait.subject);
    add(stream_ends_, at, 0);
  }
}

/// A drill's bounds may tolerate long waits, but its users are affected all the same.
void ProbeMeter::tell_users(const Wait& wait, UserWaits::Span span, bool is_served) {
  if (is_served) {
    users_.waited(wait, span, usual_deadline(wait.kind));
    users_.served(wait.client, home_of(wait), span.until);
  } else {
    users_.failed(wait, home_of(wait), span);
  }
}

UserWaits ProbeMeter::users_at(Instant now) const {
  auto users = users_;
  for (const auto& [wait, since] : waiting_) {
    users.still_waits(wait, {since, now}, usual_deadline(wait.kind));
  }
  return users;
}

void ProbeMeter::dropped(const Wait& wait) {
  waiting_.erase(wait);
}

void ProbeMeter::drop_client(std::uint64_t client) {
  std::erase_if(waiting_, [client](const auto& each) { return each.first.client == client; });
  for (const auto stream : std::exchange(streams_by_client_[client], {})) {
    open_streams_.erase(stream);
  }
  pages_by_client_.erase(client);
  users_.excuse(client);
}

void ProbeMeter::stream_starved(std::uint64_t stream, Instant at) {
  if (const auto found = open_streams_.find(stream); found != open_streams_.end()) {
    auto& open = found->second;
    if (!open.starved_at || at - *open.starved_at > window_min) {
      open.starved_since = at;
    }
    open.starved_at = at;
    users_.suffered({Kind::gap, open.client, stream}, {open.starved_since, at});
  }
}

void ProbeMeter::stream_completed(std::uint64_t stream, Instant at) {
  if (const auto open = open_streams_.extract(stream)) {
    dropped({Kind::gap, open.mapped().client, stream});
    const auto starved_at = open.mapped().starved_at;
    add(stream_ends_, at, starved_at && at - *starved_at <= window_min ? 0 : 1);
  }
}

void ProbeMeter::player_stepped(Instant at, bool waited) {
  add(player_steps_, at, waited ? 1 : 0);
}

void ProbeMeter::saw_presence_age(Instant at, double age_ms) {
  add(presence_ages_, at, age_ms);
}

void ProbeMeter::add(Series& series, Instant at, double value) const {
  series.emplace_back(at, value);
  while (at - series.front().first > retention_) {
    series.pop_front();
  }
}

ProbeMeter::Observations ProbeMeter::within(const Series& series, Span span) {
  Observations found;
  for (auto it = series.rbegin(); it != series.rend() && span.now - it->first <= span.window;
       ++it) {
    found.push_back({elapsed(it->first, span.now), it->second});
  }
  return found;
}

const SteadyState* ProbeMeter::bound_on(std::string_view probe) const {
  const auto found = std::find_if(bounds_.begin(), bounds_.end(),
                                  [probe](const auto& bound) { return bound.probe == probe; });
  return found == bounds_.end() ? nullptr : &*found;
}

Millis ProbeMeter::deadline_of(Kind kind) const {
  static constexpr std::string_view probe_by_kind[] = {
      "browse.p99", "directory.commit_p99", "stream.open_p99", "stream.gap_p95", "edge.p99"};
  const auto* bound = bound_on(probe_by_kind[static_cast<std::size_t>(kind)]);
  if (bound == nullptr || bound->side != Side::at_most) {
    return usual_deadline(kind);
  }
  return std::clamp(Millis(std::llround(bound->bound)), deadline, deadline_max);
}

/// The waits that ended in the window, and those in progress for longer than `waiting_over`.
ProbeMeter::Observations ProbeMeter::durations(Kind kind, Span span, Millis waiting_over) const {
  const auto series = durations_.find(kind);
  auto found = series == durations_.end() ? Observations{} : within(series->second, span);
  for (const auto& [wait, since] : waiting_) {
    if (wait.kind == kind && elapsed(since, span.now) > waiting_over) {
      found.push_back({Millis{0}, as_value(elapsed(since, span.now))});
    }
  }
  return found;
}

ProbeMeter::Observations ProbeMeter::successes(Kind kind, Span span) const {
  const auto limit = deadline_of(kind);
  auto found = durations(kind, span, limit);
  for (auto& one : found) {
    one.value = one.value <= as_value(limit) ? 1 : 0;
  }
  return found;
}

/// Every probe of streams counts these: in a long outage no stream stays open to be measured.
ProbeMeter::Observations ProbeMeter::late_openings(Span span) const {
  const auto limit = deadline_of(Kind::opening);
  auto found = durations(Kind::opening, span, limit);
  std::erase_if(found, [limit](const auto& one) { return one.value <= as_value(limit); });
  return found;
}

/// For each home or client, whether its last page came and none is overdue.
ProbeMeter::Observations ProbeMeter::served(LastPages pages, std::uint64_t Wait::*key,
                                            Instant now) const {
  const auto limit = deadline_of(Kind::page);
  for (const auto& [wait, since] : waiting_) {
    if (wait.kind == Kind::page && now - since > limit) {
      pages[wait.*key] = {now, 0.0};
    }
  }
  Observations found;
  for (const auto& [number, page] : pages) {
    found.push_back({elapsed(page.first, now), page.second});
  }
  return found;
}

ProbeMeter::Observations ProbeMeter::streams(Span span) const {
  auto found = within(stream_ends_, span);
  for (const auto& late : late_openings(span)) {
    found.push_back({late.age, 0});
  }
  const auto limit = deadline_of(Kind::gap);
  for (const auto& [number, stream] : open_streams_) {
    const auto gap = waiting_.find({Kind::gap, stream.client, number});
    if (gap != waiting_.end() && span.now - gap->second > limit) {
      found.push_back({Millis{0}, 0});
    } else if (stream.starved_at && span.now - *stream.starved_at <= window_min) {
      found.push_back({elapsed(*stream.starved_at, span.now), 0});
    } else {
      found.push_back({Millis{0}, 1});
    }
  }
  return found;
}

/// Commands are retried without end, so one that is stuck must not hide in the slowest percent.
Reading ProbeMeter::commit_times(Span span) const {
  auto reading = quantile_of(durations(Kind::command, span, Millis::max()), 0.99);
  std::optional<double> oldest;
  for (const auto& [wait, since] : waiting_) {
    if (wait.kind == Kind::command) {
      oldest = std::max(oldest.value_or(0), as_value(elapsed(since, span.now)));
    }
  }
  if (oldest) {
    reading.observations.push_back({Millis{0}, *oldest});
    reading.shown = std::max(reading.shown.value_or(0), *oldest);
    reading.judged = std::max(reading.judged.value_or(0), *oldest);
  }
  return reading;
}

Reading ProbeMeter::read(std::string_view probe, Instant now, std::optional<Millis> window) const {
  const auto* bound = bound_on(probe);
  const auto usual = probe == "stream.gap_p95" ? window_of_gaps : SteadyState{}.window;
  const Span span{now,
                  std::max(window.value_or(bound != nullptr ? bound->window : usual), window_min)};
  if (probe == "browse.success_ratio") {
    return mean_of(successes(Kind::page, span));
  }
  if (probe == "browse.p99") {
    return quantile_of(durations(Kind::page, span, deadline), 0.99);
  }
  if (probe == "edge.success_ratio") {
    return mean_of(successes(Kind::edge, span));
  }
  if (probe == "edge.p99") {
    return quantile_of(durations(Kind::edge, span, deadline), 0.99);
  }
  if (probe == "directory.success_ratio") {
    return mean_of(successes(Kind::command, span));
  }
  if (probe == "directory.commit_p99") {
    return commit_times(span);
  }
  if (probe == "home.reachable_ratio") {
    return mean_of(served(pages_by_home_, &Wait::subject, now));
  }
  if (probe == "session.connected_ratio") {
    return mean_of(served(pages_by_client_, &Wait::client, now));
  }
  if (probe == "presence.age_p99") {
    return quantile_of(within(presence_ages_, span), 1);
  }
  if (probe == "stream.success_ratio") {
    return mean_of(streams(span));
  }
  if (probe == "stream.open_p99") {
    return quantile_of(durations(Kind::opening, span, deadline), 0.99);
  }
  if (probe == "stream.gap_p95") {
    auto gaps = durations(Kind::gap, span, gap_min);
    const auto late = late_openings(span);
    gaps.insert(gaps.end(), late.begin(), late.end());
    return quantile_of(std::move(gaps), 0.95);
  }
  if (probe == "stream.rebuffer_ratio") {
    auto steps = within(player_steps_, span);
    for (const auto& late : late_openings(span)) {
      steps.push_back({late.age, 1});
    }
    return mean_of(std::move(steps));
  }
  return {};
}

}  // namespace hearth::drill
