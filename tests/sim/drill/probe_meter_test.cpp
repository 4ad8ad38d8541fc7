#include "sim/drill/probe_meter.hpp"

#include "sim/drill/recovery.hpp"

#include <gtest/gtest.h>

#include <fmt/format.h>
#include <utility>
#include <vector>

namespace hearth::drill {
namespace {

using namespace std::chrono_literals;

constexpr Millis outage_begin{20'300};

Instant meter_time(Millis time) {
  return Instant{} + 1h + time;
}

/// Users make a request of every kind five times a second. During the outage a request waits, and
/// fails after `timeout`.
RunOutcome measure_outage(const SteadyState& bound, Millis length, Millis timeout) {
  Drill drill;
  drill.method = {{outage_begin, length, 0s, 1, KillProcess{}}};
  drill.steady_state = {bound};
  ProbeMeter meter;
  meter.set_bounds(drill.steady_state);
  Sampled sampled;
  sampled.end = outage_begin + length + 12s;
  std::vector<std::pair<Wait, Millis>> waiting;
  for (Millis at = 0s; at <= sampled.end; at += 200ms) {
    const auto now = meter_time(at);
    const bool is_down = at >= outage_begin && at < outage_begin + length;
    for (const auto kind :
         {Wait::Kind::page, Wait::Kind::command, Wait::Kind::opening, Wait::Kind::edge}) {
      waiting.emplace_back(Wait{kind, 1, 1}, at);
      meter.began(waiting.back().first, now);
    }
    std::erase_if(waiting, [&](const auto& each) {
      const auto took = at - each.second;
      const bool ends = !is_down || took >= timeout;
      if (ends) {
        meter.ended(each.first, now, is_down ? std::nullopt : std::optional(took));
      }
      return ends;
    });
    meter.player_stepped(now, is_down);
    meter.saw_presence_age(now, is_down ? static_cast<double>((at - outage_begin).count()) : 0);
    const auto read = [&](const SteadyState& one) {
      return meter.read(one.probe, now, one.window);
    };
    watch_bounds(drill, at, read, sampled);
  }
  RunOutcome outcome;
  judge_recovery(drill, std::move(sampled), outcome);
  return outcome;
}

void expect_true_lengths(const SteadyState& bound) {
  for (const Millis length : {2s, 8s, 40s}) {
    for (const Millis timeout : {0s, 5s, 60s}) {
      SCOPED_TRACE(fmt::format("{}, window {} ms, timeout {} ms", bound.probe, bound.window.count(),
                               timeout.count()));
      const auto outcome = measure_outage(bound, length, timeout);
      EXPECT_NEAR(static_cast<double>(outcome.rto.value_or(1h).count()),
                  static_cast<double>(length.count()), 200);
      EXPECT_LE(outcome.rto_from_detection, outcome.rto);
    }
  }
}

TEST(ProbeMeter, GivesTheLengthOfAnOutageForEveryProbeAndWindow) {
  for (const auto& probe : probes()) {
    if (probe.unit == ProbeUnit::count || probe.name == "home.attached_ratio") {
      continue;  // Running totals do not recover, and attachments are no requests.
    }
    for (const Millis window : {100ms, 2000ms, 10'000ms, 60'000ms}) {
      SteadyState bound{std::string(probe.name), Side::at_least, 0.99, window};
      if (probe.unit == ProbeUnit::duration_ms || probe.name == "stream.rebuffer_ratio") {
        bound.side = Side::at_most;
        bound.bound = probe.unit == ProbeUnit::duration_ms ? 500 : 0.01;
      }
      expect_true_lengths(bound);
    }
  }
}

TEST(ProbeMeter, ToleratesWhatTheBoundAllowsOverItsWindow) {
  EXPECT_EQ(measure_outage({"browse.success_ratio", Side::at_least, 0.8, 20s}, 2s, 0s).rto, 0ms);
  EXPECT_GT(measure_outage({"browse.success_ratio", Side::at_least, 0.8, 5s}, 2s, 0s).rto, 1s);
}

TEST(ProbeMeter, TakesTheDeadlineFromTheDrillUpToFiveSeconds) {
  ProbeMeter meter;
  for (const Millis took : {1s, 2s, 4s, 6s}) {
    meter.ended({Wait::Kind::command, 1, 1}, meter_time(0s), took);
  }
  const auto ratio = [&] { return meter.read("directory.success_ratio", meter_time(0s)).shown; };
  EXPECT_EQ(ratio(), 0.25);
  meter.set_bounds({{"directory.commit_p99", Side::at_most, 2000}});
  EXPECT_EQ(ratio(), 0.5);
  meter.set_bounds({{"directory.commit_p99", Side::at_most, 8000}});
  EXPECT_EQ(ratio(), 0.75);
}

TEST(ProbeMeter, CountsStreamsThatDieStallOrStarve) {
  ProbeMeter meter;
  for (const std::uint64_t stream : {1U, 2U, 3U, 4U}) {
    meter.ended({Wait::Kind::opening, 1, stream}, meter_time(0s), 20ms);
  }
  const auto ratio = [&] { return meter.read("stream.success_ratio", meter_time(5s)).shown; };
  EXPECT_EQ(ratio(), 1);
  meter.ended({Wait::Kind::gap, 1, 1}, meter_time(2s), std::nullopt);
  EXPECT_EQ(ratio(), 0.75);
  meter.began({Wait::Kind::gap, 1, 2}, meter_time(3s));
  EXPECT_EQ(ratio(), 0.5);
  meter.stream_starved(3, meter_time(5s));
  EXPECT_EQ(ratio(), 0.25);
}

}  // namespace
}  // namespace hearth::drill
