#include "sim/drill/story.hpp"

#include "actors/health/alerts.hpp"
#include "sim/drill/fault_words.hpp"
#include "sim/drill/summary.hpp"
#include "sim/drill/words.hpp"
#include "sim/drill/writer.hpp"

#include <range/v3/range/conversion.hpp>
#include <range/v3/view/map.hpp>

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <iterator>
#include <map>
#include <set>
#include <tuple>
#include <utility>

namespace hearth::drill {
namespace {

constexpr std::size_t faults_told_max = 4;
constexpr std::size_t findings_told_max = 3;
/// What happened longer before the end of an outage is not taken for its cause.
constexpr Millis remedy_reach{30'000};
constexpr Millis sample_period{1000};

std::string band_words(const Drill& drill, const FaultBand& band) {
  const auto fault = std::ranges::find(drill.method, band.label,
                                       [](const Fault& each) { return one_line(each.action); });
  return fault == drill.method.end() ? band.label + " struck"
                                     : fault_words(fault->action, band.victims);
}

std::string what_struck(const Drill& drill, const RunOutcome& run) {
  std::string text;
  std::set<std::string> labels{std::string(HealAll::name)};
  std::size_t told = 0;
  for (const auto& band : run.faults) {
    if (!labels.insert(band.label).second || ++told > faults_told_max) {
      continue;
    }
    const auto times = std::ranges::count(run.faults, band.label, &FaultBand::label);
    const auto end = band.end.value_or(std::max(rollback_at(drill), band.begin));
    text += fmt::format("{}At {}, {}{}{}.", text.empty() ? "" : " ",
                        band.begin == Millis{0} ? "the start" : spoken(band.begin),
                        band_words(drill, band),
                        end > band.begin ? ", for " + spoken(end - band.begin) : "",
                        times > 1 ? fmt::format(" ({} times in all)", times) : "");
  }
  if (told > faults_told_max) {
    text += fmt::format(" The timeline has {} more.", told - faults_told_max);
  }
  return text.empty() ? "No fault struck." : text;
}

std::string who_suffered(const RunOutcome& run) {
  if (!run.users) {
    return "Whether anybody suffered is unknown, because no users were counted.";
  }
  const auto& users = *run.users;
  if (users.affected == 0) {
    return "Nobody was served badly.";
  }
  if (users.bad_times.empty()) {  // A report of an earlier release.
    return fmt::format("{} of {} users suffered, and when is unknown.", users.affected,
                       users.total);
  }
  std::vector<std::string> counts;
  for (std::size_t i = 0; i < user_kinds.size(); ++i) {
    if (users.by_kind.at(i).affected > 0) {
      counts.push_back(count_text(users.by_kind.at(i), user_kinds.at(i)));
    }
  }
  return fmt::format(
      "{} {} served badly, for {} in all between {} and {}. The longest wait was {}.",
      enumerated(counts), users.affected == 1 ? "was" : "were",
      spoken(users.served_badly.value_or(Millis{0})), spoken(users.bad_times.front().begin),
      spoken(users.bad_times.back().end), spoken(users.longest_wait));
}

/// One for each check, the nearest to a cause first. If users suffered, those of that time count.
std::vector<Finding> telling_findings(const RunOutcome& run, std::optional<Period> outage) {
  auto all = run.findings.value_or(std::vector<Finding>{});
  std::erase_if(all, [&run](const Finding& each) { return each.begin < run.faults.front().begin; });
  const auto rank = [outage, &run](const Finding& each) {
    const bool explains_losses = each.check == "export" && !run.lost_events.empty();
    const bool is_apart = outage && (each.end < outage->begin || each.begin > outage->end);
    return std::tuple(!explains_losses, is_apart, &health::alert_of(each.check));
  };
  std::ranges::stable_sort(all, {}, rank);
  std::set<std::string> checks;
  std::erase_if(all, [&checks](const Finding& each) { return !checks.insert(each.check).second; });
  all.resize(std::min(all.size(), findings_told_max));
  return all;
}

std::string which_alert(const std::vector<Finding>& findings) {
  const auto due = [](const Finding& each) {
    const auto& alert = health::alert_of(each.check);
    return std::pair(!each.alert_at(),
                     alert.name.empty() ? Millis::max() : each.begin + alert.after);
  };
  const auto first = std::ranges::min(findings, {}, due);
  const auto& alert = health::alert_of(first.check);
  if (const auto at = first.alert_at()) {
    return fmt::format("The first alert, {}, fired at {}.", alert.name, spoken(*at));
  }
  return alert.name.empty()
             ? "No alert follows from that."
             : fmt::format("No alert fired: {} would have, had its finding lasted {}.", alert.name,
                           spoken(alert.after));
}

std::string why_green(const Drill& drill) {
  for (const auto& fault : drill.method) {
    if (const auto why = why_unseen(fault.action, drill.topology); !why.empty()) {
      return fmt::format(" They need not show {}, because {}.", name_of(fault.action), why);
    }
  }
  return {};
}

std::vector<std::string> what_was_seen(const Drill& drill, const RunOutcome& run,
                                       std::optional<Period> outage) {
  if (!run.findings) {
    return {"What the operator saw is unknown, because this run recorded no health checks."};
  }
  const auto unnoticed = run.unnoticed.value_or(Millis{0});
  const auto breach =
      unnoticed > unnoticed_max
          ? fmt::format(" Users suffered for {} while all was green, and the rule allows {}.",
                        spoken(unnoticed), spoken(unnoticed_max))
          : std::string{};
  const auto detected = detection_time(run);
  if (!detected) {
    return {"The operator's tools showed nothing new." +
            (outage && breach.empty() ? why_green(drill) : breach)};
  }
  std::vector lines{fmt::format("The operator's tools showed the first finding at {}. {}{}",
                                spoken(run.faults.front().begin + *detected),
                                which_alert(*run.findings), breach)};
  for (const auto& finding : telling_findings(run, outage)) {
    lines.push_back(
        fmt::format("{}From {}, {}.", story_bullet, spoken(finding.begin), finding.line()));
  }
  return lines;
}

/// The ends of faults, and the operator's steps, that came shortly before users were served again.
std::vector<std::string> remedies_of(const Drill& drill, const RunOutcome& run, Period outage) {
  std::map<Millis, std::string> remedies;
  for (const auto& band : run.faults) {
    const auto end = band.end.value_or(rollback_at(drill));
    if (end <= std::max(outage.begin, outage.end - remedy_reach) ||
        end > outage.end + sample_period) {
      continue;
    }
    if (end == band.begin) {
      remedies[end] = fmt::format("{} at {}", band_words(drill, band), spoken(end));
    } else {
      const auto* const which = remedies.contains(end) ? "several faults" : "the fault ";
      remedies[end] = fmt::format(
          "{}{} had ended at {}", which,
          remedies.contains(end) ? "" : band.label.substr(0, band.label.find(' ')), spoken(end));
    }
  }
  return remedies | ranges::views::values | ranges::to<std::vector>();
}

/// What a run has broken for good.
std::string what_broke(const RunOutcome& run) {
  std::string text;
  if (!run.lost_events.empty()) {
    text = fmt::format(" {} acknowledged changes were lost, the oldest from {}.",
                       run.lost_events.size(),
                       spoken(std::ranges::min(run.lost_events, {}, &LostEvent::at).at));
  }
  if (!run.violations.empty()) {
    const auto& first = run.violations.front();
    text += fmt::format(" At {}, {} ({}: {}).", spoken(first.at), broken_text(first.promise),
                        first.node, first.message.substr(0, first.message.find('\n')));
  }
  return text;
}

std::string what_ended_it(const Drill& drill, const RunOutcome& run, Period outage) {
  const bool is_only = run.users && run.users->bad_times.size() == 1;
  const auto* const subject = is_only ? "It" : "The longest stretch";
  if (run.users && run.users->unserved > 0 && run.users->bad_times.back() == outage) {
    return "Nothing ended it: users still waited when the run was over.";
  }
  if (const auto remedies = remedies_of(drill, run, outage); !remedies.empty()) {
    return fmt::format("{} ended at {}, after {}.", subject, spoken(outage.end), some_of(remedies));
  }
  constexpr std::array deeds{"other directories took the lead", "homes moved to other super-peers",
                             "DNS changed its answers"};
  std::vector<std::string> done;
  for (const auto& reaction : reactions_of(run)) {
    const std::string deed = deeds.at(static_cast<std::size_t>(reaction.kind));
    if (reaction.at + 2 * sample_period >= outage.begin &&
        reaction.at <= outage.end + sample_period && std::ranges::count(done, deed) == 0) {
      done.push_back(deed);
    }
  }
  return done.empty()
             ? fmt::format("{} ended at {}. What ended it is unknown.", subject, spoken(outage.end))
             : fmt::format("{} ended at {} without help, after {}.", subject, spoken(outage.end),
                           enumerated(done));
}

}  // namespace

std::vector<Reaction> reactions_of(const RunOutcome& run) {
  using Kind = Reaction::Kind;
  std::vector<Reaction> reactions;
  std::map<std::string, ServerSample> last;
  for (const auto& now : run.server_samples) {
    const auto before = std::exchange(last.try_emplace(now.server, now).first->second, now);
    if (now.leads > before.leads) {
      reactions.push_back({Kind::leader, now.at,
                           fmt::format("{} leads {} group{}, {} more", now.server, now.leads,
                                       now.leads == 1 ? "" : "s", now.leads - before.leads)});
    }
    if (now.homes > before.homes) {
      reactions.push_back({Kind::move, now.at,
                           fmt::format("{} has {} home{}, {} more", now.server, now.homes,
                                       now.homes == 1 ? "" : "s", now.homes - before.homes)});
    }
    if (now.is_out_of_dns != before.is_out_of_dns) {
      reactions.push_back({Kind::dns, now.at,
                           now.server + (now.is_out_of_dns ? " leaves DNS" : " is in DNS again")});
    }
  }
  return reactions;
}

std::vector<std::string> story_of(const Drill& drill, const RunOutcome& run) {
  if (run.faults.empty() && !drill.method.empty()) {
    return {"What happened is unknown, because the run ended before anything was measured."};
  }
  std::optional<Period> outage;
  if (run.users && !run.users->bad_times.empty()) {
    outage = std::ranges::max(run.users->bad_times, {}, &Period::length);
  }
  std::vector story{what_struck(drill, run), who_suffered(run) + what_broke(run)};
  std::ranges::move(what_was_seen(drill, run, outage), std::back_inserter(story));
  if (outage) {
    story.push_back(what_ended_it(drill, run, *outage));
  }
  return story;
}

}  // namespace hearth::drill
