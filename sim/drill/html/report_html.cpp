#include "sim/drill/html/html_charts.hpp"
#include "sim/drill/html/html_text.hpp"
#include "sim/drill/report.hpp"
#include "sim/drill/story.hpp"
#include "sim/drill/summary.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace hearth::drill {
namespace {

constexpr std::size_t seeds_shown = 12;
constexpr std::size_t lost_rows_max = 1000;
constexpr std::size_t violation_rows_max = 200;

std::string some_seeds(const std::vector<std::uint64_t>& seeds) {
  const auto shown = std::min(seeds.size(), seeds_shown);
  const std::vector<std::uint64_t> first(seeds.begin(),
                                         seeds.begin() + static_cast<std::ptrdiff_t>(shown));
  return fmt::format("{}{}", fmt::join(first, ", "), shown < seeds.size() ? ", …" : "");
}

std::string fact(std::string_view name, std::string_view value) {
  return value.empty() ? std::string{}
                       : fmt::format("<div><dt>{}</dt><dd>{}</dd></div>", name, escaped(value));
}

std::string speed_text(const ReportInput& input) {
  if (!input.wall_time || input.wall_time->count() == 0) {
    return {};
  }
  Millis simulated{0};
  for (const auto& run : input.runs) {
    simulated += run.simulated;
  }
  return fmt::format("{} in {}, {} times real time", spoken(simulated), spoken(*input.wall_time),
                     simulated.count() / input.wall_time->count());
}

std::string head(const Report& report) {
  const auto& drill = report.input.drill;
  const bool held = report.verdict == Verdict::held;
  std::string facts;
  for (const auto& [name, text] : key_facts(report)) {
    facts += fact(name, text);
  }
  return fmt::format(
      R"(<header><div><div class="eyebrow">Hearth drill, {}</div><h1>{}</h1>
<p class="lead">{}</p></div><div class="verdict {}">{}<small>{}</small></div></header>
<dl class="facts">{}</dl>
)",
      seeds_text(report), escaped(drill.name), escaped(drill.says), held ? "good" : "bad",
      held ? "Held" : "Failed", tally_text(report), facts);
}

std::string story_card(const Report& report) {
  const auto featured = featured_run(report);
  std::string card =
      fmt::format(R"(<section class="card story"><div class="eyebrow">What happened in {}</div>)",
                  featured.name);
  for (const auto& paragraph : story_of(report.input.drill, *featured.run)) {
    card += paragraph.starts_with(story_bullet)
                ? fmt::format(R"(<p class="finding">{}</p>)",
                              prose(paragraph.substr(story_bullet.size())))
                : fmt::format("<p>{}</p>", prose(paragraph));
  }
  return card + "</section>";
}

std::string users_cards(const Report& report) {
  std::string cards;
  for (const auto& line : users_lines(report)) {
    cards += fmt::format(R"(<section class="card"><div class="eyebrow">{}</div>)"
                         R"(<p class="users">{}.</p><p class="soft">{}</p></section>)",
                         escaped(line.run), escaped(line.text),
                         escaped(fmt::to_string(fmt::join(line.details, " "))));
  }
  return cards.empty() ? cards : R"(<div class="grid" style="margin-top:16px">)" + cards + "</div>";
}

std::string facts(const Report& report) {
  const auto& input = report.input;
  const auto* tolerance = input.drill.tolerance == Tolerance::within
                              ? "within what is promised"
                              : "beyond what is promised: must fail safe";
  return fmt::format("<dl class=\"facts\">{}{}{}{}{}</dl>\n", fact("Tolerance", tolerance),
                     fact("Simulated", speed_text(input)), fact("Service times", input.profile),
                     fact("Build", input.build), fact("Drill", report.drill_hash));
}

std::string failures(const Report& report) {
  if (report.verdict == Verdict::held) {
    return {};
  }
  std::string content;
  for (const auto& failed : failed_probes(report)) {
    content +=
        fmt::format("<p><b>{}</b> {}.</p>", escaped(failed.bound.probe), escaped(failed.text));
  }
  std::vector<std::vector<std::string>> rows;
  for (const auto& group : report.failures) {
    rows.push_back({escaped(group.failure),
                    fmt::format("{} of {}", group.seeds.size(), report.input.runs.size()),
                    some_seeds(group.seeds)});
  }
  for (std::size_t i = 0; i < report.input.live.size(); ++i) {
    for (const auto& failure : failures_of(report.input.drill, report.input.live[i])) {
      rows.push_back({escaped(failure), fmt::format("live run {}", i + 1), "–"});
    }
  }
  return section("What failed", "", content + table({"failure", "runs", "seeds"}, rows));
}

std::string opening_timeline(const Report& report) {
  const auto featured = featured_run(report);
  if (featured.run->faults.empty()) {
    return {};
  }
  // The charts under "Steady state" are the seeds', so a live run brings its own.
  const auto charts = featured.is_live ? run_charts(report, *featured.run) : std::string{};
  return section(
      "Timeline of " + featured.name,
      charts.empty() ? "" : "A probe's chart remembers an outage for the length of its window.",
      "<div class=\"stack\">" + timeline(*featured.run) + charts + "</div>");
}

/// A histogram of one value says no more than the table above it.
bool has_spread(const ObjectiveResult& result) {
  const auto& values = result.predicted.values();
  return !values.empty() && values.front() != values.back();
}

/// Whether the probe was measured and ever changed.
bool has_course(const SteadyStateResult& result) {
  return std::any_of(result.course.begin(), result.course.end(), [&result](const Spread& spread) {
    return spread.least != spread.most || spread.least != result.course.front().least;
  });
}

std::string objective_verdict(const ObjectiveResult& result) {
  if (!result.objective) {
    return R"(<span class="pill plain">not judged</span>)";
  }
  if (result.predicted.runs() == 0) {
    return result.held ? R"(<span class="pill plain">not measured</span>)"
                       : pill(false, "not checked");
  }
  return pill(result.held, result.held ? "held" : "failed");
}

std::string measured_text(const ObjectiveResult& result) {
  if (!result.measured) {
    return R"(<span class="soft">not run live yet</span>)";
  }
  if (result.measured->runs() == 0) {
    return R"(<span class="soft">not measured</span>)";
  }
  return fmt::format("<span>{} <small>worst {}, {} of {} as predicted</small></span>",
                     shown(result.unit, result.measured->percentile(50), "never"),
                     shown(result.unit, result.measured->worst(), "never"), result.as_predicted(),
                     result.measured->runs());
}

std::string objectives(const Report& report) {
  std::vector<std::vector<std::string>> rows;
  for (const auto& result : report.objectives) {
    const auto& predicted = result.predicted;
    const auto at = [&result, &predicted](double percent) {
      return shown(result.unit, predicted.percentile(percent),
                   predicted.runs() == 0 ? "–" : "never");
    };
    const auto goal = !result.objective
                          ? std::string("–")
                          : fmt::format("{} {}", result.side == Side::at_most ? "≤" : "≥",
                                        shown(result.unit, result.objective));
    rows.push_back({fmt::format("<b>{}</b>", escaped(result.says)), goal, at(50), at(95), at(99),
                    at(100), measured_text(result), objective_verdict(result)});
  }
  const auto content =
      table({"objective", "goal", "P50", "P95", "P99", "worst", "measured live", "verdict"}, rows,
            "numbers");
  std::string charts;
  for (const auto& result : report.objectives) {
    if (result.name != "rto_from_detection" && has_spread(result)) {
      charts += histogram(result);
    }
  }
  return section("Objectives",
                 "Predicted by the simulator, over the seeds. A recovery that never came counts as "
                 "worse than any; what no run met, such as a broken session, is not measured.",
                 charts.empty() ? content
                                : content + R"(<div class="grid" style="margin-top:16px">)" +
                                      charts + "</div>");
}

/// The charts of probes that failed come first. Probes that never changed get a row each.
std::string steady_state(const Report& report) {
  const auto failed = failed_probes(report);
  std::string first;
  std::string others;
  std::vector<std::vector<std::string>> flat;
  for (const auto& result : report.steady_state) {
    if (has_course(result)) {
      const bool has_failed = std::any_of(failed.begin(), failed.end(), [&result](const auto& one) {
        return one.bound == result.state;
      });
      (has_failed ? first : others) += series_chart(report, result);
    } else {
      flat.push_back({escaped(result.state.probe),
                      result.course.empty() ? "not measured"
                                            : shown(result.unit, result.course.front().least)});
    }
  }
  std::string content;
  if (!first.empty() || !others.empty()) {
    content =
        fmt::format(R"(<div><ul class="keys" style="margin:0 0 14px"><li class="kmid">median</li>)"
                    R"(<li class="kband">P5 to P95</li><li class="kmax">worst run, seed {}</li>)"
                    R"(<li class="kgoal">bound</li><li class="kfault">fault</li></ul>)"
                    R"(<div class="grid">{}{}</div></div>)",
                    report.worst_run().seed, first, others);
  }
  const auto* intro = content.empty()
                          ? ""
                          : "Medians before the first fault, during, and after recovery. "
                            "A probe remembers an outage for the length of its window.";
  if (!flat.empty()) {
    content += table({"probe", "throughout every seed"}, flat);
  }
  return content.empty()
             ? content
             : section(report.input.live.empty() ? "Steady state" : "Steady state, as predicted",
                       intro, "<div class=\"stack\">" + content + "</div>");
}

std::string counters(const RunOutcome& run) {
  std::vector<std::string> texts;
  for (const auto& [name, count] : run.counters) {
    texts.push_back(fmt::format("{} {}", count, name));
  }
  return texts.empty()
             ? std::string{}
             : "<details><summary>Counters</summary>" + list_of(texts, "plain") + "</details>";
}

std::string worst_seed(const Report& report) {
  const auto& run = report.worst_run();
  const auto reasons = failures_of(report.input.drill, run);
  const auto why = reasons.empty() ? std::string("It held, with the slowest recovery of all.")
                                   : escaped(fmt::format("{}.", fmt::join(reasons, "; ")));
  const auto waiting = run.waiting_for.empty()
                           ? std::string{}
                           : "<p style=\"margin-top:12px\">It was waiting for:</p>" +
                                 list_of(run.waiting_for, "plain");
  const auto card = fmt::format(
      R"(<section class="card"><div class="head"><h3>Seed {}</h3>{}</div><p>{}</p>
<pre>{}</pre>{}{}<p class="soft" style="margin:12px 0 0">Trace hash
<code>{:016x}</code>: the same build and seed give the same one.</p></section>
)",
      run.seed, pill(reasons.empty(), reasons.empty() ? "held" : "failed"), why,
      escaped(replay_command(report.input.source, run.seed)), waiting, counters(run),
      run.trace_hash);
  const bool is_shown = featured_run(report).run == &run || run.faults.empty();
  return section("The worst seed", "",
                 "<div class=\"stack\">" + card + (is_shown ? "" : timeline(run)) + "</div>");
}

std::string violations(const Report& report) {
  std::vector<std::vector<std::string>> rows;
  std::size_t all = 0;
  for (const auto& run : report.input.runs) {
    for (const auto& violation : run.violations) {
      if (++all <= violation_rows_max) {
        rows.push_back({std::to_string(run.seed), escaped(violation.promise), spoken(violation.at),
                        fmt::format("<code>{}</code>", escaped(violation.node)),
                        escaped(violation.message)});
      }
    }
  }
  if (rows.empty()) {
    return {};
  }
  const auto more = all > rows.size()
                        ? fmt::format("The first {} of {}; all are in the JSON.", rows.size(), all)
                        : std::string{};
  return section("Broken promises, one by one", more,
                 table({"seed", "promise", "at", "node", "what"}, rows));
}

std::string lost_events(const Report& report) {
  std::vector<std::vector<std::string>> rows;
  std::size_t all = 0;
  for (const auto& run : report.input.runs) {
    for (const auto& event : run.lost_events) {
      if (++all <= lost_rows_max) {
        rows.push_back({std::to_string(run.seed), spoken(event.at), escaped(event.stream),
                        escaped(event.kind), fmt::format("<code>{}</code>", escaped(event.id)),
                        escaped(event.text)});
      }
    }
  }
  if (rows.empty()) {
    return section("Lost events", "",
                   R"(<section class="card">No acknowledged event was lost in any run.</section>)");
  }
  const auto more = all > rows.size()
                        ? fmt::format("The first {} of {}; all are in the JSON.", rows.size(), all)
                        : std::string("Each was acknowledged, and is gone.");
  return section("Lost events", more,
                 table({"seed", "acknowledged at", "stream", "kind", "id", "what it was"}, rows));
}

std::string promise_table(const Report& report) {
  std::vector<std::vector<std::string>> rows;
  for (const auto& result : report.promises) {
    const bool held = result.broken_by.empty();
    const auto verdict = result.checked
                             ? pill(held, held ? "held" : "broken")
                             : std::string(R"(<span class="pill plain">nobody looked</span>)");
    const auto seeds =
        held ? std::string("–")
             : fmt::format("{} runs: {}", result.broken_by.size(), some_seeds(result.broken_by));
    rows.push_back(
        {fmt::format("<b>{}</b>", escaped(result.promise)), escaped(result.says), verdict, seeds});
  }
  return section("Promises", "Checked in every run, where the drill puts them to the test.",
                 table({"promise", "what it says", "verdict", "broken by seeds"}, rows));
}

std::string peak_load(const Report& report) {
  const auto lines = server_load_text(report.input.runs);
  if (lines.empty()) {
    return {};
  }
  return section("The servers' peak load", "The highest figures of all simulated runs.",
                 R"(<section class="card">)" + list_of(lines, "plain") + "</section>");
}

std::string offered_and_useful_work(const Report& report) {
  const auto& run = report.worst_run();
  if (run.work.empty()) {
    return {};
  }
  return section(
      fmt::format("Offered and useful work in seed {}", run.seed),
      "Calls a second at all servers of a role. A call is useful if its handshake finishes, or if "
      "an edge routes its browser.",
      R"(<div><ul class="keys" style="margin:0 0 14px"><li class="kmax">offered</li>)"
      R"(<li class="kmid">useful</li><li class="kfault">fault</li></ul><div class="grid">)" +
          work_charts(run) + "</div></div>");
}

std::string coverage(const Report& report) {
  const auto all = report.covered.size() + report.not_covered.size();
  if (all == 0) {
    return {};
  }
  const auto missed =
      report.not_covered.empty()
          ? std::string{}
          : fmt::format("<details><summary>{} that no seed met</summary>{}</details>",
                        report.not_covered.size(), list_of(report.not_covered, "plain"));
  return section(
      "Coverage", "",
      fmt::format(R"(<section class="card">The seeds met <b>{} of {}</b> marked places of )"
                  R"(the code.{}</section>)",
                  report.covered.size(), all, missed));
}

}  // namespace

std::string to_html(const Report& report) {
  auto out = head(report) + story_card(report) + users_cards(report) + failures(report);
  out += opening_timeline(report) + cluster_part(report) + findings_part(*featured_run(report).run);
  out += steady_state(report);
  out += objectives(report) + worst_seed(report) + violations(report) + lost_events(report);
  out += peak_load(report) + offered_and_useful_work(report) + promise_table(report);
  out += live_part(report) + coverage(report) + facts(report);
  return page(fmt::format("{}: {}", report.input.drill.name, name_of(report.verdict)),
              out +
                  "<footer>How to read this page: docs/drills/report.md. The same numbers for "
                  "programs are in report.json beside it.</footer>");
}

}  // namespace hearth::drill
