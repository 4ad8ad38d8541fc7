#include "sim/drill/what_if.hpp"

#include "sim/drill/html/html_text.hpp"
#include "sim/drill/json/outcome_json.hpp"
#include "sim/drill/summary.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <fmt/format.h>

namespace hearth::drill {
namespace {

constexpr std::array<std::string_view, 2> plotted_keys{"longest_wait", "served_badly"};

/// In milliseconds, at that percentile of the seeds.
std::optional<double> wait_in(const Report& report, std::string_view key, double percent) {
  const auto found = std::ranges::find(report.objectives, key, &ObjectiveResult::name);
  return found == report.objectives.end() ? std::nullopt : found->predicted.percentile(percent);
}

double highest_wait(const WhatIf& what_if, std::string_view key) {
  double highest = 1;
  for (const auto& each : what_if) {
    highest = std::max(highest, wait_in(each.report, key, 100).value_or(0));
  }
  return highest;
}

std::vector<std::string> values_that_hold(const WhatIf& what_if) {
  std::vector<std::string> values;
  for (const auto& [variation, report] : what_if) {
    if (report.verdict == Verdict::held) {
      values.push_back(variation.value);
    }
  }
  return values;
}

std::string answer_of(const WhatIf& what_if) {
  const auto values = values_that_hold(what_if);
  const auto& key = what_if.front().variation.key;
  return values.empty() ? fmt::format("The drill holds with none of these values of {}.", key)
                        : fmt::format("The drill holds with {} = {}.", key, enumerated(values));
}

std::vector<std::string> row_of(const VariedReport& each) {
  const auto& report = each.report;
  std::vector row{each.variation.value, std::string(name_of(report.verdict)),
                  fmt::format("{} of {}", report.failed_runs(), report.input.runs.size())};
  for (const auto key : plotted_keys) {
    row.push_back(fmt::format("{} ({})", shown(ProbeUnit::duration_ms, wait_in(report, key, 50)),
                              shown(ProbeUnit::duration_ms, wait_in(report, key, 100))));
  }
  row.push_back(report.failures.empty() ? "" : report.failures.front().failure);
  return row;
}

const std::vector<std::string>& what_if_columns() {
  static const std::vector<std::string> columns{"value",        "verdict",      "failed seeds",
                                                "longest wait", "served badly", "first failure"};
  return columns;
}

std::string text_row(const std::vector<std::string>& row, std::size_t width) {
  auto line = fmt::format("  {:<{}}  {:<8} {:<13} {:<24} {:<24} {}", row.at(0), width, row.at(1),
                          row.at(2), row.at(3), row.at(4), row.at(5));
  return line.erase(line.find_last_not_of(' ') + 1) + "\n";
}

/// A bar reaches the median of the seeds, and a line the worst.
std::string plot_of(const WhatIf& what_if, std::string_view key, std::string_view title) {
  const auto highest = highest_wait(what_if, key);
  const auto width = 100 / static_cast<double>(what_if.size());
  std::string shapes;
  std::string values;
  double x = 0;
  for (const auto& [variation, report] : what_if) {
    const auto y = [&, &of = report](double percent) {
      return 99 - (99 * wait_in(of, key, percent).value_or(0) / highest);
    };
    shapes += fmt::format(
        R"(<rect class="bar{0}" x="{1:.2f}" y="{2:.2f}" width="{3:.2f}" height="{4:.2f}"/>)"
        R"(<line class="mark kgoal" x1="{5:.2f}" x2="{5:.2f}" y1="{6:.2f}" y2="{2:.2f}"/>)",
        report.verdict == Verdict::held ? "" : " over", x + (width * 0.2), y(50), width * 0.6,
        100 - y(50), x + (width / 2), y(100));
    values += fmt::format("<span>{}</span>", escaped(variation.value));
    x += width;
  }
  return fmt::format(
      R"(<section class="card"><div class="head"><h3>{0}</h3></div><div class="plot low">)"
      R"(<span class="y top">{1}</span><span class="y bottom">0</span><svg viewBox="0 0 100 100")"
      R"( preserveAspectRatio="none" role="img" aria-label="{0} for each value">{2}</svg>)"
      R"(<div class="axis even">{3}</div></div></section>)",
      title, shown(ProbeUnit::duration_ms, highest), shapes, values);
}

}  // namespace

std::string to_text(const WhatIf& what_if) {
  constexpr double bar_width = 50;
  const auto& first = what_if.front();
  std::size_t width = what_if_columns().front().size();
  for (const auto& each : what_if) {
    width = std::max(width, each.variation.value.size());
  }
  auto text = fmt::format("{}, by {}, over {}; times are the median (and the worst)\n{}",
                          first.report.input.drill.name, first.variation.key,
                          seeds_text(first.report), text_row(what_if_columns(), width));
  std::string plot = "  the longest wait in the median seed (#) and in the worst (-):\n";
  const auto highest = highest_wait(what_if, "longest_wait");
  for (const auto& each : what_if) {
    text += text_row(row_of(each), width);
    const auto length = [&](double percent) {
      const auto wait = wait_in(each.report, "longest_wait", percent).value_or(0);
      return static_cast<std::size_t>(std::ceil(wait / highest * bar_width));
    };
    plot += fmt::format("  {:<{}} |{:-<{}}\n", each.variation.value, width,
                        std::string(length(50), '#'), length(100));
  }
  return text + plot + answer_of(what_if) + "\n";
}

std::string to_json(const WhatIf& what_if) {
  auto values = Json::array();
  for (const auto& [variation, report] : what_if) {
    values.push_back({{"value", variation.value}, {"report", Json::parse(to_json(report))}});
  }
  return Json{{"key", what_if.front().variation.key},
              {"holds", values_that_hold(what_if)},
              {"values", std::move(values)}}
      .dump(-1, ' ', false, Json::error_handler_t::replace);
}

std::string to_html(const WhatIf& what_if) {
  const auto& first = what_if.front();
  std::vector<std::vector<std::string>> rows;
  for (const auto& each : what_if) {
    auto& row = rows.emplace_back(row_of(each));
    std::ranges::transform(row, row.begin(), escaped);
    row.at(0) = fmt::format(R"(<a href="{}/report.html">{}</a>)", rows.size(), row.at(0));
    row.at(1) = pill(each.report.verdict == Verdict::held, row.at(1));
  }
  const auto& drill = first.report.input.drill;
  return page(
      fmt::format("{}: what if", drill.name),
      fmt::format(R"(<div class="eyebrow">Hearth drill, {}</div><h1>{}</h1><p class="lead">{}</p>)"
                  R"(<p class="users">{}</p>)",
                  seeds_text(first.report), escaped(drill.name), escaped(drill.says),
                  escaped(answer_of(what_if))) +
          section("Waits by " + escaped(first.variation.key),
                  "A bar reaches the median of the seeds, and a line the worst. Red bars failed.",
                  fmt::format(R"(<div class="stack"><div class="grid">{}{}</div>{}</div>)",
                              plot_of(what_if, "longest_wait", "Longest wait of a user"),
                              plot_of(what_if, "served_badly", "Time served badly"),
                              table(what_if_columns(), rows))));
}

}  // namespace hearth::drill
