#include "sim/drill/story.hpp"

#include "sim/drill/fault_words.hpp"
#include "sim/drill/summary.hpp"
#include "sim/drill/warnings.hpp"
#include "sim/drill/words.hpp"
#include "sim/drill/writer.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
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

std::string verdict_words(const Drill& drill, const RunOutcome& run) {
  const auto failures = failures_of(drill, run);
  if (failures.empty()) {
    return "The run held: it missed no objective of the drill, and broke no promise.";
  }
  const auto waited =
      run.waiting_for.empty()
          ? std::string{}
          : fmt::format(" At its end, it still waited for this: {}.", run.waiting_for.front());
  return fmt::format("The run failed: {}.{}", fmt::join(failures, "; "), waited);
}

Millis end_of(const Drill& drill, const FaultBand& band) {
  return band.end.value_or(std::max(rollback_at(drill), band.begin));
}

std::string_view fault_of(const FaultBand& band) {
  return std::string_view(band.label).substr(0, band.label.find(' '));
}

/// The nodes that a fault names. One that names none, such as `time.leap`, strikes everybody.
template <class Action>
std::vector<NodeChoice> choices_of(const Action& fault) {
  if constexpr (requires { fault.nodes; }) {
    return {fault.nodes};
  } else if constexpr (requires { fault.homes; }) {
    return {fault.homes};
  } else if constexpr (requires { fault.links; }) {
    const auto& links = fault.links;
    return links.to.empty() ? std::vector{links.from} : std::vector{links.from, links.to};
  } else if constexpr (requires { fault.region; }) {
    return {NodeChoice{{}, {}, fault.region}};
  } else {
    return {NodeChoice{}};
  }
}

bool strikes(const Drill& drill, const FaultBand& band, const std::string& node) {
  const auto fault = std::ranges::find(drill.method, band.label,
                                       [](const Fault& each) { return one_line(each.action); });
  if (fault == drill.method.end() || std::holds_alternative<HealAll>(fault->action)) {
    return false;
  }
  const auto choices = std::visit([](const auto& each) { return choices_of(each); }, fault->action);
  return std::ranges::any_of(choices, [&](const NodeChoice& choice) {
    return draws(choice)
               ? std::ranges::count(band.victims, node) > 0
               : std::ranges::count(candidates(choice, drill.topology), node, &Node::name) > 0;
  });
}

bool was_struck(const Drill& drill, const RunOutcome& run, const std::string& node, Millis by) {
  return std::ranges::any_of(run.faults, [&](const FaultBand& band) {
    return band.begin <= by && strikes(drill, band, node);
  });
}

bool is_down(const RunOutcome& run, const std::string& server, Millis at) {
  bool down = false;
  for (const auto& sample : run.server_samples) {
    if (sample.server == server && sample.at <= at) {
      down = sample.state == ServerSample::State::down;
    }
  }
  return down;
}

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
    if (band.is_planned || !labels.insert(band.label).second || ++told > faults_told_max) {
      continue;
    }
    const auto times = std::ranges::count_if(run.faults, [&band](const FaultBand& each) {
      return each.label == band.label && !each.is_planned;
    });
    const auto end = end_of(drill, band);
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

/// An observed run sees outages, but not what the operator does.
std::string what_was_observed(const RunOutcome& run) {
  return run.outages.empty() || run.faults.empty()
             ? "The run only observed, and saw no outage: the fault was masked, or not caused."
             : fmt::format("The run only observed, and saw an outage from about {}.",
                           spoken(run.faults.front().begin));
}

std::string what_was_planned(const RunOutcome& run) {
  std::vector<std::string> steps;
  for (const auto& band : run.faults) {
    if (band.is_planned) {
      steps.push_back(fmt::format("{} at {}", fault_of(band), spoken(band.begin)));
    }
  }
  return steps.empty() ? "" : fmt::format(" Planned, but not seen: {}.", some_of(steps));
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

/// Whether the finding began while a fault was in force, or soon after one that is over at once.
bool began_under_a_fault(const Drill& drill, const RunOutcome& run, const Finding& finding) {
  return std::ranges::any_of(run.faults, [&](const FaultBand& band) {
    const auto end = end_of(drill, band);
    return fault_of(band) != HealAll::name && band.begin <= finding.begin &&
           finding.begin < (end == band.begin ? end + remedy_reach : end);
  });
}

/// A server that has lost its way to another one blames that one, and an edge shows what slows the
/// servers behind it. Neither should send the reader to a server that is well.
bool misleads(const Drill& drill, const RunOutcome& run, const Finding& finding) {
  const auto& about = finding.about;
  if (!about.empty() && !was_struck(drill, run, about, finding.begin) &&
      !is_down(run, about, finding.begin)) {
    return true;
  }
  // In the order of `user_kinds`, all but the clients come through edges.
  const bool are_browsers_well = run.users && run.users->affected == run.users->by_kind[0].affected;
  return finding.check == health::Check::serving && are_browsers_well;
}

/// One for each check. A dead region comes first, because it causes most others. Then comes what
/// explains the verdict, then what users felt, and then what is nearest to a cause.
std::vector<Finding> telling_findings(const Drill& drill, const RunOutcome& run,
                                      std::optional<Period> outage) {
  const auto explains_verdict = [&](const Finding& each) {
    const bool stays_broken = !run.waiting_for.empty() || !run.violations.empty();
    return (each.check == health::Check::export_failed && !run.lost_events.empty()) ||
           (stays_broken && each.end >= duration_of(drill));
  };
  auto all = run.findings.value_or(std::vector<Finding>{});
  std::erase_if(all, [&](const Finding& each) {
    return each.begin < run.faults.front().begin || misleads(drill, run, each) ||
           !(explains_verdict(each) || began_under_a_fault(drill, run, each));
  });
  std::ranges::stable_sort(all, {}, [&](const Finding& each) {
    const bool is_apart = outage && (each.end < outage->begin || each.begin > outage->end);
    return std::tuple(each.check != health::Check::region, !explains_verdict(each), is_apart,
                      each.check);
  });
  std::set<health::Check> checks;
  std::erase_if(all, [&checks](const Finding& each) { return !checks.insert(each.check).second; });
  all.resize(std::min(all.size(), findings_told_max));
  return all;
}

std::string who_was_woken(const RunOutcome& run) {
  if (!run.alerts) {
    return "Whether an alert would have woken anybody was not checked, which takes --alerts and "
           "promtool.";
  }
  if (const auto* first = first_alert(run)) {
    return fmt::format("The critical alert {} fired at {}.", first->name,
                       spoken(first->at.value_or(Millis{0})));
  }
  const auto pending = std::ranges::find_if(*run.alerts, [](const auto& each) { return !each.at; });
  return pending == run.alerts->end()
             ? "No critical alert fired after the first fault, so nobody was woken."
             : fmt::format("No critical alert had fired when the run ended, but {} was pending.",
                           pending->name);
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
            (outage && breach.empty() ? why_green(drill) : breach) +
            (run.alerts ? " " + who_was_woken(run) : "")};
  }
  std::vector lines{fmt::format("The operator's tools showed the first finding at {}. {}{}",
                                spoken(run.faults.front().begin + *detected), who_was_woken(run),
                                breach)};
  for (const auto& finding : telling_findings(drill, run, outage)) {
    lines.push_back(
        fmt::format("{}From {}, {}.", story_bullet, spoken(finding.begin), finding.line()));
  }
  return lines;
}

bool is_operators_step(const FaultBand& band) {
  constexpr std::array<std::string_view, 8> steps{
      RestoreRegion::name, ReplaceNode::name,   StrikeNode::name,     RenewNodeList::name,
      RecoverQuorum::name, RestoreExport::name, RestartProcess::name, HealAll::name};
  return std::ranges::count(steps, fault_of(band)) > 0;
}

bool is_in_force(const Drill& drill, const FaultBand& band, Millis at) {
  return band.begin <= at && at < end_of(drill, band);
}

/// The operator's last step or the end of the last fault, if users were served soon after it. The
/// end of a fault does not count while another is in force, or while a server that it struck is
/// down.
std::string remedy_of(const Drill& drill, const RunOutcome& run, Period outage) {
  const bool does_a_fault_last = std::ranges::any_of(
      run.faults, [&](const FaultBand& band) { return is_in_force(drill, band, outage.end); });
  const auto is_over = [&](const FaultBand& band) {
    return !does_a_fault_last && std::ranges::none_of(run.server_samples, [&](const auto& sample) {
      return sample.state == ServerSample::State::down &&
             is_down(run, sample.server, outage.end + sample_period) &&
             strikes(drill, band, sample.server);
    });
  };
  // The first fault is no remedy, whatever its kind, and neither is a step that began the outage.
  auto latest = std::max({outage.begin, outage.end - remedy_reach, run.faults.front().begin});
  std::string remedy;
  for (const auto& band : run.faults) {
    const auto end = end_of(drill, band);
    if (band.is_planned || end <= latest || end > outage.end) {
      continue;
    }
    if (end == band.begin && is_operators_step(band)) {
      remedy = fmt::format("{} at {}", band_words(drill, band), spoken(end));
      latest = end;
    } else if (end > band.begin && is_over(band)) {
      remedy = fmt::format("the fault {} had ended at {}", fault_of(band), spoken(end));
      latest = end;
    }
  }
  return remedy;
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
  const auto ended = fmt::format("{} ended at {}", subject, spoken(outage.end));
  if (const auto remedy = run.faults.empty() ? "" : remedy_of(drill, run, outage);
      !remedy.empty()) {
    return fmt::format("{}, after {}.", ended, remedy);
  }
  constexpr std::array deeds{"other directories had taken the lead",
                             "homes had begun to move to other super-peers",
                             "DNS had changed its answers"};
  std::vector<std::string> done;
  std::set<Reaction::Kind> begun;
  Millis last{0};
  for (const auto& reaction : reactions_of(run)) {
    // A server that was struck only takes its own work back.
    const bool is_failover = reaction.kind == Reaction::Kind::dns ||
                             !was_struck(drill, run, reaction.server, reaction.at);
    // A sample shows what happened in the second before it.
    const bool is_during = reaction.at + 2 * sample_period >= outage.begin &&
                           reaction.at <= outage.end + sample_period;
    // A kind of failover that began long before the end has not helped, however often it recurs.
    if (is_failover && is_during && begun.insert(reaction.kind).second &&
        reaction.at + remedy_reach >= outage.end) {
      done.emplace_back(deeds.at(static_cast<std::size_t>(reaction.kind)));
      last = reaction.at;
    }
  }
  return done.empty() ? ended + ". What ended it is unknown."
                      : fmt::format("{}. By {}, {}.", ended, spoken(last), enumerated(done));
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
                                       now.leads == 1 ? "" : "s", now.leads - before.leads),
                           now.server});
    }
    if (now.homes > before.homes) {
      reactions.push_back({Kind::move, now.at,
                           fmt::format("{} has {} home{}, {} more", now.server, now.homes,
                                       now.homes == 1 ? "" : "s", now.homes - before.homes),
                           now.server});
    }
    if (now.is_out_of_dns != before.is_out_of_dns) {
      reactions.push_back({Kind::dns, now.at,
                           now.server + (now.is_out_of_dns ? " leaves DNS" : " is in DNS again"),
                           now.server});
    }
  }
  return reactions;
}

std::vector<std::string> story_of(const Drill& drill, const RunOutcome& run) {
  if (run.faults.empty() && !drill.method.empty()) {
    return {verdict_words(drill, run),
            "What happened is unknown, because the run ended before anything was measured."};
  }
  std::optional<Period> outage;
  if (run.users && !run.users->bad_times.empty()) {
    outage = std::ranges::max(run.users->bad_times, {}, &Period::length);
  }
  const auto cause = run.is_observed ? what_was_observed(run) : what_struck(drill, run);
  std::vector story{verdict_words(drill, run), cause + what_was_planned(run),
                    who_suffered(run) + what_broke(run)};
  std::ranges::move(what_was_seen(drill, run, outage), std::back_inserter(story));
  if (outage) {
    story.push_back(what_ended_it(drill, run, *outage));
  }
  if (drill.sim.scale > 1) {
    story.push_back(fmt::format(
        "This run is scaled: each simulated household stands for {}, and the counts of users, "
        "homes, streams and calls are multiplied by that. It hides rare failures, and the servers' "
        "memory, disks and bandwidth. It overstates refused calls.",
        drill.sim.scale));
  }
  if (const auto why = why_scale_is_coarse(drill); !why.empty()) {
    story.back() += fmt::format(" Warning: {}.", why);
  }
  return story;
}

}  // namespace hearth::drill
