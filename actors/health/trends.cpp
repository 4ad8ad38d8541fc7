#include "actors/health/trends.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace hearth::health {

DelayTrend DelayTrend::of_requests() {
  return DelayTrend(
      {"requests", 1.5, 5,
       "over 5 % of the users' requests fail here or take over 1.5 s: unless another finding "
       "names the cause, look at this server's processor, and at its ways to the others"});
}

DelayTrend DelayTrend::of_syncs() {
  return DelayTrend(
      {"syncs", 0.5, 3,
       "writes to the log take over 0.5 s, and changes wait for them: look at the disk, and at "
       "what else uses it"});
}

void DelayTrend::look(const Durations& served, std::uint64_t failed, Instant now) {
  Totals totals{now, failed, failed};
  for (std::size_t i = 0; i < served.buckets.size(); ++i) {
    const std::uint64_t count = served.buckets.at(i);
    totals.all += count;
    totals.bad += i > 0 && Durations::bounds.at(i - 1) >= rule_.late_seconds ? count : 0;
  }
  looks_.push_back(totals);
  while (now - looks_.front().at > window) {
    looks_.pop_front();
  }
}

HealthCheck DelayTrend::check() const {
  HealthCheck check{rule_.check};
  const auto bad = looks_.empty() ? 0 : looks_.back().bad - looks_.front().bad;
  if (bad >= rule_.bad_least && 20 * bad > looks_.back().all - looks_.front().all) {
    check.problems.emplace_back(rule_.problem);
  }
  return check;
}

bool HomeTrend::has_fallen() const {
  return !peaks_.empty() && peaks_.front().homes >= peaks_.back().homes + lost_least &&
         peaks_.front().homes > 2 * peaks_.back().homes;
}

void HomeTrend::look(std::size_t homes_online, Instant now) {
  while (!peaks_.empty() && peaks_.back().homes <= homes_online) {
    peaks_.pop_back();
  }
  peaks_.push_back({now, homes_online});
  while (now - peaks_.front().at > (has_fallen() ? memory : window)) {
    peaks_.pop_front();
  }
}

HealthCheck HomeTrend::check() const {
  HealthCheck check{"homes"};
  if (has_fallen()) {
    check.problems.push_back(fmt::format(
        "most of the {} homes that were online have gone at once: if the super-peers run, check "
        "from outside that their public addresses, DNS records and firewalls let households in",
        peaks_.front().homes));
  }
  return check;
}

HealthCheck restart_check(std::span<const Millis> ages) {
  constexpr Millis short_run_max{120'000};
  constexpr Millis margin{10'000};  // A crash loop ends once a run outlives the others by this.
  HealthCheck check{"restarts"};
  if (ages.size() < starts_judged) {
    return check;
  }
  const auto last = ages.last(starts_judged);
  Millis longest{0};
  for (std::size_t i = 1; i < last.size(); ++i) {
    // A clock that was set back in between makes the difference negative.
    longest = std::max(longest, std::chrono::abs(last[i - 1] - last[i]));
  }
  if (longest <= short_run_max && std::chrono::abs(last.back()) < longest + margin) {
    check.problems.emplace_back(
        "this process keeps restarting: read the last lines of its log before each start, and look "
        "for the out-of-memory killer in the kernel's log");
  }
  return check;
}

}  // namespace hearth::health
