#include "messages/base/outside_text.hpp"
#include "sim/drill/outcome.hpp"
#include "sim/drill/story.hpp"
#include "sim/drill/summary.hpp"
#include "sim/drill/words.hpp"
#include "sim/program/drill_commands.hpp"
#include "sim/program/inputs.hpp"
#include "sim/program/places.hpp"
#include "sim/program/promtool.hpp"
#include "sim/program/transcript.hpp"
#include "sim/run/drill_run.hpp"

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iterator>
#include <optional>
#include <set>
#include <string>

namespace hearth::sim {
namespace {

/// `part` is whole words of the path: "home/1" is not in "home/12".
bool names(const std::string& part, std::string_view node) {
  return part.empty() ||
         fmt::format("/{}/", node).find(fmt::format("/{}/", part)) != std::string::npos;
}

DrillExit tell_verdict(const drill::Drill& drill, const drill::RunOutcome& run, std::size_t shown) {
  const auto failures = drill::failures_of(drill, run);
  say(fmt::format("seed {} {}; {} events shown, trace hash {:016x}", run.seed,
                  failures.empty() ? "held" : fmt::format("failed: {}", fmt::join(failures, "; ")),
                  shown, run.trace_hash));
  return failures.empty() ? DrillExit::held : DrillExit::failed;
}

/// Its times are those of the drill.
DrillExit replay_in_short(const drill::Drill& drill, const drill::RunOutcome& run) {
  auto events = drill::timeline_events(run);
  for (const auto& reaction : drill::reactions_of(run)) {
    events.push_back({reaction.at, reaction.text});
  }
  const auto users = run.users.value_or(drill::Users{});
  for (const auto& period : users.bad_times) {
    events.push_back({period.begin, "users begin to be served badly"});
    events.push_back({period.end, users.unserved > 0 && period == users.bad_times.back()
                                      ? "users still wait at the end of the run"
                                      : "all users are served in time again"});
  }
  std::ranges::move(drill::bad_moment_events(run), std::back_inserter(events));
  if (users.longest && users.affected > 0) {
    events.push_back(
        {users.longest->since, fmt::format("{} begins the longest wait, of {}", users.longest->user,
                                           drill::spoken(users.longest_wait))});
  }
  std::ranges::stable_sort(events, {}, &drill::TimelineEvent::at);
  for (const auto& event : events) {
    fmt::print("{:>12}  {}\n", drill::spoken(event.at), mask_controls(event.text));
  }
  std::fflush(stdout);
  return tell_verdict(drill, run, events.size());
}

}  // namespace

DrillExit replay_drill(const ReplaySettings& settings) {
  const auto file = load_drill(settings.drill, settings.control, settings.variation);
  const auto profile = load_profile(settings.profile);
  if (!file || !profile) {
    return DrillExit::usage;
  }
  const auto drill = part_to_play(*file, settings.control);
  if (settings.is_short) {
    return replay_in_short(drill, with_alerts(run_drill(drill, settings.seed, *profile)).outcome);
  }
  // A run that aborts takes with it what was not written yet.
  std::setvbuf(stdout, nullptr, _IOLBF, BUFSIZ);
  fmt::print("{}\n", transcript_head());
  std::uint64_t shown = 0;
  bool node_fits = false;
  bool kind_fits = false;
  std::set<std::string> nodes;
  std::optional<Instant> first_fault;
  const auto print = [&](const Trace::Line& line) {
    if (!first_fault && line.node == "world" && line.actor == "fault") {
      first_fault = line.at;
    }
    nodes.emplace(line.node);
    node_fits = node_fits || names(settings.node, line.node);
    kind_fits = kind_fits || line.kind.find(settings.kind) != std::string::npos;
    if (names(settings.node, line.node) && line.kind.find(settings.kind) != std::string::npos) {
      fmt::print("{}\n", transcript_line(line));
      ++shown;
    }
  };
  const auto run = with_alerts(run_drill(drill, settings.seed, *profile, print));
  if (!node_fits) {
    say(fmt::format("no node is \"{}\": there are {}", settings.node, fmt::join(nodes, ", ")));
    return DrillExit::usage;
  }
  if (!kind_fits) {
    say(fmt::format("no event is of a kind with \"{}\" in its name", settings.kind));
    return DrillExit::usage;
  }
  if (first_fault && !drill.method.empty()) {
    const std::chrono::duration<double> zero =
        (*first_fault - drill.method.front().at).time_since_epoch();
    say(fmt::format("times in the drill and its report count from {:.3f} s of this replay",
                    zero.count()));
  }
  return tell_verdict(drill, run.outcome, shown);
}

}  // namespace hearth::sim
