// Outages of known length in a simulated cluster, and what a drill reports of them.

#include "sim/drill/parser.hpp"
#include "sim/run/drill_run.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <optional>
#include <string>
#include <string_view>

namespace hearth::sim {
namespace {

using namespace std::chrono_literals;

constexpr std::string_view two_streams = "streams = { count = 2, rate_mbit = 2 }";

/// TracedOutage reads from the trace, without any probe, how long the client went unserved: from
/// the fault to the first answer after its end that leaves no command waiting.
class TracedOutage final {
 public:
  void read(const Trace::Line& line) {
    const bool ends_command = line.kind == "done" || line.kind == "refused";
    if (line.actor == "fault") {
      begin_ = line.at;
    } else if (line.actor == "fault ends") {
      is_healed_ = true;
    } else if (line.actor == "person" && !length_) {
      commands_ += (line.kind == "command" ? 1 : 0) - (ends_command ? 1 : 0);
      const bool is_answer = ends_command || line.kind == "page" || line.kind == "first byte" ||
                             line.kind == "stream goes on";
      if (is_healed_ && is_answer && commands_ == 0) {
        length_ = std::chrono::duration<double>(line.at - begin_).count();
      }
    }
  }

  [[nodiscard]] double seconds() const { return length_.value_or(0); }

 private:
  Instant begin_;
  bool is_healed_ = false;
  int commands_ = 0;
  std::optional<double> length_;
};

drill::RunOutcome run_outage(std::string_view workload, std::string_view fault,
                             std::string_view probe, int window_s = 10,
                             const Trace::Reader& reader = {}) {
  const auto text = fmt::format(R"(
drill = "outage"
says = "A role is out of service."
tolerance = "beyond"
[topology]
regions = ["us"]
homes = 1
clients = 1
[workload]
{}
[[steady_state]]
probe = "{}"
at_least = 0.99
window = "{}s"
[[method]]
at = "5s"
{}
[objectives]
hold = "2s"
[verify]
converge_within = "10s"
)",
                                workload, probe, window_s, fault);
  const auto parsed = drill::parse_drill(text, "outage.toml");
  for (const auto& problem : parsed.problems) {
    ADD_FAILURE() << problem;
  }
  return run_drill(parsed.drill, 1, {}, reader).outcome;
}

double rto_s(const drill::RunOutcome& outcome) {
  return std::chrono::duration<double>(outcome.rto.value_or(1h)).count();
}

double lowest_stream_success(const drill::RunOutcome& outcome) {
  double lowest = 1;
  for (const auto& series : outcome.probes) {
    for (const auto& sample : series.samples) {
      lowest = series.probe == "stream.success_ratio" ? std::min(lowest, sample.value) : lowest;
    }
  }
  return lowest;
}

class KnownOutage : public ::testing::TestWithParam<int> {
 protected:
  static void expect_length(std::string_view role, std::string_view workload,
                            std::string_view probe) {
    SCOPED_TRACE(probe);
    const auto fault =
        fmt::format("fault = \"process.kill\"\nrole = \"{}\"\nfor = \"{}s\"", role, GetParam());
    for (const int window_s : {2, 60}) {
      TracedOutage traced;
      const auto outcome = run_outage(workload, fault, probe, window_s,
                                      [&traced](const Trace::Line& line) { traced.read(line); });
      // The outage outlasts the fault by the time that the nodes take to start and reconnect.
      EXPECT_GE(rto_s(outcome), GetParam());
      EXPECT_NEAR(rto_s(outcome), traced.seconds(), 1) << "window " << window_s;
      EXPECT_LE(outcome.rto_from_detection, outcome.rto);
    }
  }
};

TEST_P(KnownOutage, OfHomesIsReportedByPages) {
  for (const auto* probe :
       {"browse.success_ratio", "home.reachable_ratio", "session.connected_ratio"}) {
    expect_length("home", "browse_per_s = 5", probe);
  }
}

TEST_P(KnownOutage, OfHomesIsReportedByStreams) {
  expect_length("home", two_streams, "stream.success_ratio");
}

TEST_P(KnownOutage, OfTheDirectoryIsReportedByCommands) {
  expect_length("directory", "commands_per_s = 2", "directory.success_ratio");
}

INSTANTIATE_TEST_SUITE_P(Seconds, KnownOutage, ::testing::Values(2));
INSTANTIATE_TEST_SUITE_P(LongSeconds, KnownOutage, ::testing::Values(8, 40));

TEST(StreamSuccess, StaysWholeWhileStreamsPlay) {
  const auto outcome = run_outage(two_streams, "fault = \"all.heal\"", "stream.success_ratio");
  EXPECT_EQ(lowest_stream_success(outcome), 1);
  EXPECT_EQ(rto_s(outcome), 0);
}

TEST(StreamSuccess, FallsWhenStreamsDie) {
  const auto outcome =
      run_outage(two_streams, "fault = \"process.kill\"\nrole = \"home\"\nfor = \"40s\"",
                 "stream.success_ratio");
  ASSERT_TRUE(outcome.counters.contains("stream fails"));
  EXPECT_LE(lowest_stream_success(outcome), 0.5);
}

TEST(StreamSuccess, FallsWhileStreamsStarve) {
  const auto outcome = run_outage(
      two_streams, "fault = \"link.bandwidth\"\nfrom = \"home\"\nrate_mbit = 1\nfor = \"30s\"",
      "stream.success_ratio");
  ASSERT_TRUE(outcome.counters.contains("player runs short"));
  EXPECT_LE(lowest_stream_success(outcome), 0.5);
  EXPECT_GE(rto_s(outcome), 29);
}

}  // namespace
}  // namespace hearth::sim
