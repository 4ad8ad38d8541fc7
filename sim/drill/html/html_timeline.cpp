#include "sim/drill/html/html_charts.hpp"
#include "sim/drill/html/html_text.hpp"
#include "sim/drill/summary.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <map>

namespace hearth::drill {
namespace {

/// Places times on a track.
struct Track {
  Millis length;

  [[nodiscard]] std::string bar(Millis begin, Millis end, std::string_view style,
                                std::string_view title) const {
    const auto total = static_cast<double>(std::max<std::int64_t>(length.count(), 1));
    const auto left = static_cast<double>(begin.count()) / total * 100;
    const auto wide = static_cast<double>((end - begin).count()) / total * 100;
    return fmt::format(R"(<i class="{}" style="left:{:.2f}%;width:{:.2f}%" title="{}"></i>)", style,
                       std::clamp(left, 0.0, 99.6), std::clamp(wide, 0.0, 100.0), escaped(title));
  }
};

std::string lane(std::string_view name, const std::string& bars) {
  return fmt::format(
      R"(<div class="lane"><div class="name">{}</div><div class="track">{}</div></div>
)",
      name, bars);
}

/// A lane for each label: rounds of a flapping fault share one.
std::string fault_lanes(const RunOutcome& run, const Track& track) {
  std::vector<std::pair<std::string, std::string>> lanes;
  for (const auto& band : run.faults) {
    const auto label = band.is_planned ? "planned: " + band.label : band.label;
    auto found = std::find_if(lanes.begin(), lanes.end(),
                              [&label](const auto& one) { return one.first == label; });
    if (found == lanes.end()) {
      found = lanes.insert(lanes.end(), {label, {}});
    }
    const auto end = band.end.value_or(track.length);
    found->second += track.bar(band.begin, end, "fault",
                               fmt::format("{} to {}", spoken(band.begin), spoken(end)));
  }
  std::string out;
  for (const auto& [label, bars] : lanes) {
    const auto space = label.find(' ');
    out += lane(
        fmt::format("<b>{}</b>{}", escaped(label.substr(0, space)),
                    space == std::string::npos ? std::string{}
                                               : fmt::format(R"( <span class="soft">{}</span>)",
                                                             escaped(label.substr(space + 1)))),
        bars);
  }
  return out;
}

std::string phase_lane(const RunOutcome& run, const Track& track) {
  std::string bars;
  std::string keys = R"(<ul class="keys">)";
  for (const auto& span : run.phases) {
    const auto name = name_of(span.phase);
    const auto took = spoken(span.end - span.begin);
    bars += track.bar(span.begin, span.end, name, fmt::format("{}: {}", name, took));
    keys += fmt::format(R"(<li class="k{}">{} <b>{}</b></li>)", name, name, took);
  }
  // Injection and convergence alone would repeat the lane of the recovery.
  const bool says_more = std::any_of(run.phases.begin(), run.phases.end(), [](const auto& span) {
    return span.phase != Phase::inject && span.phase != Phase::converge;
  });
  if (!says_more) {
    return {};
  }
  return lane("<b>what the system did</b>", bars) +
         fmt::format(R"(<div class="lane phases"><div></div>{}</ul></div>
)",
                     keys);
}

/// A lane for each probe that left a bound.
std::string outage_lanes(const RunOutcome& run, const Track& track) {
  std::string out;
  for (const auto& outage : run.outages) {
    const auto end = outage.end.value_or(track.length);
    const auto begin = std::min(outage.begin, end);
    const auto span = outage.end ? fmt::format("{} to {}", spoken(begin), spoken(end))
                                 : fmt::format("from {} on", spoken(outage.begin));
    out += lane(fmt::format(R"(<b>{}</b><br><span class="soft">out of bound {}</span>)",
                            escaped(outage.probe), span),
                track.bar(begin, end, "detect", span));
  }
  return out;
}

std::string users_lane(const RunOutcome& run, const Track& track) {
  std::string bars;
  for (const auto& period : run.users ? run.users->bad_times : std::vector<Period>{}) {
    bars += track.bar(period.begin, period.end, "fault",
                      fmt::format("{} to {}", spoken(period.begin), spoken(period.end)));
  }
  return bars.empty() ? bars : lane("<b>users are served badly</b>", bars);
}

std::string bad_moments_list(const RunOutcome& run) {
  std::vector<std::string> texts;
  for (const auto& [at, text] : bad_moment_events(run)) {
    texts.push_back(fmt::format("From {}, {}.", spoken(at), text));
  }
  return texts.empty() ? std::string{}
                       : "<details><summary>Who was served badly, and when</summary>" +
                             list_of(texts, "plain") + "</details>";
}

/// A lane for each check that failed, and one with a dark mark for each critical alert.
std::string finding_lanes(const RunOutcome& run, const Track& track) {
  std::map<health::Check, std::string> bars_by_check;
  for (const auto& finding : run.findings.value_or(std::vector<Finding>{})) {
    auto& bars = bars_by_check[finding.check];
    bars.insert(0, track.bar(finding.begin, finding.end, "reroute", finding.line()));
  }
  std::string out;
  for (const auto& [check, bars] : bars_by_check) {
    out += lane(
        fmt::format("finding <b>{}</b><br>{}", health::info_of(check).name, alert_anchor(check)),
        bars);
  }
  for (const auto& [name, at] : run.alerts.value_or(std::vector<CriticalAlert>{})) {
    if (at) {
      out += lane(fmt::format("alert <b>{}</b>", escaped(name)),
                  track.bar(*at, *at, "rto", "it fires at " + spoken(*at)));
    }
  }
  return out;
}

std::string recovery_lane(const RunOutcome& run, const Track& track) {
  if (run.faults.empty()) {
    return {};
  }
  const auto begin = run.faults.front().begin;
  const auto end = run.rto ? begin + *run.rto : track.length;
  const auto name =
      run.rto ? fmt::format("<b>recovery</b> <span class=\"soft\">{}</span>", spoken(*run.rto))
              : std::string("<b>recovery</b> <span class=\"soft\">never</span>");
  return lane(name, track.bar(begin, end, "rto", "until every probe held again"));
}

}  // namespace

std::string timeline(const RunOutcome& run) {
  const Track track{run.simulated};
  return fmt::format(
      R"(<section class="card">{}{}{}<div class="lane"><div></div>{}</div>{}</section>
)",
      fault_lanes(run, track) + users_lane(run, track) + outage_lanes(run, track),
      finding_lanes(run, track) + phase_lane(run, track), recovery_lane(run, track),
      time_axis(run.simulated), bad_moments_list(run));
}

}  // namespace hearth::drill
