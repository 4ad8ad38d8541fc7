#include "sim/run/drill_run.hpp"

#include "messages/base/probe.hpp"
#include "sim/drill/browser_habits.hpp"
#include "sim/drill/control.hpp"
#include "sim/drill/recovery.hpp"
#include "sim/run/access_trial.hpp"
#include "sim/run/aftermath.hpp"
#include "sim/run/dormant_homes.hpp"
#include "sim/run/idle_workload.hpp"
#include "sim/run/load_watch.hpp"
#include "sim/run/mishaps.hpp"
#include "sim/run/operator_watch.hpp"
#include "sim/run/recovery_operator.hpp"
#include "sim/run/scale.hpp"
#include "sim/run/sim_driver.hpp"
#include "sim/run/town.hpp"
#include "sim/run/world_options.hpp"
#include "sim/world/sim_store.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <set>
#include <utility>

namespace hearth::sim {

namespace {

using namespace std::chrono_literals;

constexpr Millis founding_patience{60'000};
constexpr int looks_per_sample = 5;  ///< At presence and at the bounds.

std::vector<std::string> met_since(const std::vector<ProbeCount>& before) {
  std::vector<std::string> met;
  const auto now = probe_counts();
  for (std::size_t i = 0; i < now.size(); ++i) {
    if (now[i].hits > before[i].hits) {
      met.emplace_back(now[i].text);
    }
  }
  return met;
}

/// The homes that `load.hot_item` strikes.
std::set<std::string> stormed_homes(const drill::Drill& drill) {
  std::set<std::string> homes;
  for (const auto& fault : drill.method) {
    if (const auto* storm = std::get_if<drill::HotItem>(&fault.action)) {
      homes.insert(storm->home);
    }
  }
  return homes;
}

/// Drills of the swarm have no steady state. They test promises only, so their work may be refused,
/// and their storms come from strangers.
bool measures_service(const drill::Drill& drill) {
  return !drill.steady_state.empty();
}

/// Servers dump events only in drills that are about the store.
bool has_store(const drill::Drill& drill) {
  return std::any_of(drill.method.begin(), drill.method.end(), [](const drill::Fault& fault) {
    return std::holds_alternative<drill::FailStore>(fault.action) ||
           std::holds_alternative<drill::DamageStore>(fault.action);
  });
}

/// Of each household. Profiles get a second one where that leaves a device that only plays.
std::size_t managers_of(const drill::Drill& drill) {
  const auto& workload = drill.workload;
  const bool share_profiles =
      workload.profile_changes_per_s > 0 && drill.topology.clients >= 3 * drill.topology.homes;
  return workload.feuds + workload.thefts > 0 || share_profiles ? 2 : 1;
}

/// One drill, once.
class Run final {
 public:
  Run(const drill::Drill& drill, std::uint64_t seed, const drill::Profile& profile)
      : drill_(drill),
        town_(options_of(drill, seed, profile)),
        driver_(town_.world(), town_.record(), town_.world().fork("faults")) {
    outcome_.seed = seed;
    if (auto& world = town_.world(); has_store(drill)) {
      world.store() = std::make_shared<SimStore>(world.engine(), world.fork("store"));
    }
  }

  /// Ends the run as soon as it has failed by that probe or promise.
  void stop_at(std::string failure) { stop_at_ = std::move(failure); }

  /// Leaves out the verification that follows the drill's duration.
  drill::Users users_from(Millis from) {
    counted_from_ = from;
    play({}, 0);
    return sampled_.users;
  }

  DrillRun play(const Trace::Reader& reader, std::uint64_t read_from) {
    auto& trace = town_.world().trace();
    trace.read(reader, read_from);
    const auto probes_before = probe_counts();
    const bool is_founded = town_.found(founding_patience, managers_of(drill_));
    if (is_founded && !let_homes_fall_dormant(town_.world())) {
      town_.record().violate("steady state", "world", "some of the dormant_homes stay awake");
    } else if (is_founded && town_.everybody_browses(founding_patience)) {
      share_stormed_albums();
      const auto before = town_.record().counters();
      switch_off_mechanisms();
      scale_costs(town_.world(), drill_.sim.scale);
      if (disturb()) {
        judge_workload(before);
        finish();
      }
    } else {
      town_.record().violate("steady state", "world", "was never reached");
    }
    outcome_.lost_events = lost_events();
    outcome_.violations = town_.record().violations();
    outcome_.counters = town_.record().counters();
    outcome_.counters["steps"] = town_.world().engine().steps();
    for (const auto& node : town_.world().nodes()) {
      outcome_.counters["envelopes"] += node->link_counters().of(link::LinkCount::envelopes);
      outcome_.counters["durable events"] += node->durable_events();
    }
    outcome_.simulated = since_zero();
    outcome_.trace_hash = trace.hash();
    outcome_.covered = met_since(probes_before);
    scale_counts(drill_.sim.scale, outcome_);
    return {std::move(outcome_), trace.marks(), watch_.scrapes()};
  }

 private:
  [[nodiscard]] Millis since_zero() {
    return std::chrono::duration_cast<Millis>(town_.world().engine().now() - town_.record().zero());
  }

  [[nodiscard]] std::vector<drill::LostEvent> lost_events() {
    if (auto* recovery = driver_.recovery()) {
      return recovery->lost();
    }
    auto lost = town_.record().accounts().lost();
    for (auto& event : lost) {
      event.at -= std::chrono::duration_cast<Millis>(town_.record().zero().time_since_epoch());
    }
    return lost;
  }

  void share_stormed_albums() {
    if (measures_service(drill_)) {
      for (const auto& home : stormed_homes(drill_)) {
        town_.share_album(*town_.world().find(home));
      }
    }
  }

  void judge_workload(const Counters& before) {
    if (!measures_service(drill_)) {
      return;
    }
    outcome_.idle_workload = idle_workload(drill_, before, town_.record().counters());
    if (!stormed_homes(drill_).empty() && !town_.did_all_join_storm()) {
      outcome_.idle_workload.emplace_back(drill::HotItem::name);
    }
  }

  void switch_off_mechanisms() {
    for (const auto& name : drill_.sim.without) {
      if (name == drill::mechanism::signatures) {
        LightSeal::accept_any_signature();
      } else if (name == drill::mechanism::stream_authentication) {
        LightSeal::accept_any_stream_frame();
      } else if (name == drill::mechanism::time_sync) {
        for (const auto& node : town_.world().nodes()) {
          node->clock().stop_telling_time();
        }
      } else if (name == drill::mechanism::syncs) {
        for (const auto& node : town_.world().nodes()) {
          node->disk().faults().skip_syncs();
        }
      }
    }
  }

  /// If the run has failed by `stop_at_` for good, this judges what was measured so far.
  bool stops_early() {
    if (stop_at_.empty()) {
      return false;
    }
    // With this end an outage is late only by its bad observations, not by a hold that is cut off.
    auto so_far = sampled_;
    so_far.end = Millis::max();
    so_far.users = town_.record().users();
    for (auto& [bound, breach] : so_far.breaches) {
      breach.recovered = true;
    }
    drill::RunOutcome judged;
    judged.findings = watch_.findings();
    drill::judge_recovery(drill_, std::move(so_far), judged);
    judged.violations = town_.record().violations();
    if (!drill::fails_by(drill_, judged, stop_at_)) {
      return false;
    }
    judged.seed = outcome_.seed;
    outcome_ = std::move(judged);
    return true;
  }

  /// False: the run stopped early.
  bool disturb() {
    auto& engine = town_.world().engine();
    town_.record().set_bounds(drill_.steady_state);
    town_.record().begin(engine.now(), drill_.method, drill_.tolerance);
    driver_.prepare(drill_);
    town_.begin(drill_.workload);
    town_.begin_probing(drill_);
    if (counted_from_) {
      town_.record().meter().users().count_from(engine.now() + *counted_from_);
    }
    for (const auto& moment : drill::moments_of(drill_.method)) {
      engine.befall(moment.at, [this, moment] { on_moment(moment); });
    }
    engine.befall(drill::rollback_at(drill_), [this] { roll_back(); });
    const auto read = [this](const drill::SteadyState& bound) {
      return town_.record().read(bound.probe, bound.window);
    };
    LoadWatch load(town_.record());
    watch_.look(since_zero());
    while (since_zero() < drill::duration_of(drill_)) {
      for (int look = 0; look < looks_per_sample; ++look) {
        town_.world().run_for(sampled_.every / looks_per_sample);
        town_.record().look_at_presence();
        drill::watch_bounds(drill_, since_zero(), read, sampled_);
      }
      sample();
      load.look();
      watch_.look(since_zero());
      outcome_.servers = load.peak();
      if (stops_early()) {
        return false;
      }
    }
    sampled_.users = town_.record().users();
    outcome_.work = load.work();
    outcome_.findings = watch_.findings();
    outcome_.server_samples = watch_.samples();
    return !counted_from_;
  }

  void on_moment(const drill::Moment& moment) {
    const auto& fault = drill_.method[moment.fault];
    if (!moment.begins) {
      driver_.end(fault, moment);
      return;
    }
    if (const auto began = driver_.begin(fault, moment); !began) {
      town_.record().violate("plan", "world", began.error().detail);
    }
    victims_.push_back(driver_.take_victims());
    if (std::holds_alternative<drill::LoadSurge>(fault.action)) {
      town_.begin_surge(drill_.workload, town_.record().scene().surges.back());
    }
    const bool is_last = moment.fault + 1 == drill_.method.size();
    if (is_last && std::holds_alternative<drill::HealAll>(fault.action)) {
      town_.record().healed();
    }
    for (const auto& [client, home] : driver_.take_rush()) {
      const auto rate_mbit = std::get<drill::HotItem>(fault.action).rate_mbit;
      if (measures_service(drill_)) {
        town_.join_storm(*client, *home, rate_mbit, fault.lasts);
      } else {
        town_.play(*client, *home, rate_mbit);
      }
    }
    town_.probe_fault(drill_);
  }

  void roll_back() {
    for (std::size_t i = 0; i < drill_.rollback.size(); ++i) {
      const auto began =
          driver_.begin(drill_.rollback[i], {Millis{0}, true, drill_.method.size() + i, 0});
      if (!began) {
        town_.record().violate("plan", "world", began.error().detail);
      }
    }
    driver_.heal_all();
    town_.record().healed();
  }

  void sample() {
    for (const auto& probe : drill::probes()) {
      if (const auto value = town_.record().probe(probe.name)) {
        sampled_.by_probe[std::string(probe.name)].push_back({since_zero(), *value});
      }
    }
  }

  /// A stream that changes its super-peer in this very moment has the deadline of any other gap.
  void await_streams_that_just_broke() {
    auto& scene = town_.record().scene();
    const auto is_in_time = [&scene](const auto& each) {
      const auto& since = each.second.broken_since;
      return since && scene.now() < *since + drill::ProbeMeter::deadline;
    };
    town_.world().run_until(scene.now() + drill::ProbeMeter::deadline,
                            [&] { return std::ranges::none_of(scene.playing, is_in_time); });
  }

  /// A run may end before P6's 30 s are over. Browsers that still wait are followed until then.
  void await_browsers() {
    auto& scene = town_.record().scene();
    const auto end = scene.healed_at.value_or(scene.now()) + 32s + drill::request_patience;
    town_.world().run_until(end,
                            [this] { return !town_.record().meter().users().do_browsers_wait(); });
  }

  void finish() {
    await_browsers();
    town_.stop();
    scale_costs(town_.world(), 1);  // The closing checks make all households act at once.
    lift_quotas(town_);
    auto& record = town_.record();
    town_.world().run_for(5s);
    if (!town_.everybody_browses(30s)) {
      record.violate("P6", "world", "a home is not reachable 30 s after the faults' end");
    } else {
      town_.rescan_everything(10s);  // a file may have come while nobody could ask for a scan
      if (!town_.everybody_plays(10s)) {
        record.violate("P6", "world", "a stream does not begin 30 s after the faults' end");
      }
    }
    if (!town_.list_devices(30s)) {
      record.violate("P1", "world", "a directory does not answer after the faults' end");
    }
    if (!town_.world().operator_finishes(60s)) {
      record.violate("P1", "world", "a lost directory cannot be replaced after the faults' end");
    }
    await_streams_that_just_broke();
    outcome_.sessions_resumed_ratio = record.resumed_ratio();  // what comes now is no fault of it
    outcome_.waiting_for = record.waiting();
    if (outcome_.waiting_for.empty()) {
      if (drill_.verify.without_directories.count() > 0) {
        live_without_directories(town_, drill_.verify.without_directories);
      }
      restart_everybody(town_);
      expect_bills_to_be_counted(town_);
      if (drill_.workload.grant_changes_per_s > 0) {
        try_access(town_);
      }
    }
    record.finish();
    outcome_.staleness = record.staleness();
    if (drill_.sim.mishap && outcome_.waiting_for.empty() && record.violations().empty()) {
      try_a_mishap(town_);
    }
    sampled_.end = drill::duration_of(drill_);
    drill::judge_recovery(drill_, std::move(sampled_), outcome_);
    for (std::size_t i = 0; i < victims_.size(); ++i) {
      outcome_.faults.at(i).victims = std::move(victims_[i]);
    }
  }

  const drill::Drill& drill_;
  Town town_;
  SimDriver driver_;
  OperatorWatch watch_{town_.record().scene(), drill_.sim.alerts || drill_.has_alert_objective()};
  std::vector<std::vector<std::string>> victims_;  ///< Of each fault that has begun.
  drill::Sampled sampled_;
  drill::RunOutcome outcome_;
  std::string stop_at_;
  std::optional<Millis> counted_from_;
};

}  // namespace

std::vector<std::string> checked_promises(const drill::Drill& drill) {
  const auto& workload = drill.workload;
  const bool commands = workload.commands_per_s > 0 || workload.feuds + workload.thefts > 0;
  const bool has_storm = !stormed_homes(drill).empty();
  const bool streams = workload.streams + workload.films > 0 || has_storm;
  const bool loses_history = std::any_of(drill.method.begin(), drill.method.end(), [](auto& fault) {
    return std::holds_alternative<drill::RecoverQuorum>(fault.action) ||
           std::holds_alternative<drill::RestoreExport>(fault.action);
  });
  const std::pair<const char*, bool> looked_after[] = {
      {"P1", commands},
      {"P2", !loses_history && (commands || drill.workload.profile_changes_per_s > 0)},
      {"P3", true},
      {"P4", true},
      {"P5", streams},
      {"P6", true},
      {"P7", drill.verify.without_directories.count() > 0},
      {"P8", true},
      {"P9", streams},
      {"P10", true},
      {"P11", has_store(drill)},
      {"P12", has_store(drill)},
      {"P13", workload.share_changes_per_s + workload.grant_changes_per_s > 0 ||
                  workload.visits + workload.screens > 0 || has_storm}};
  std::vector<std::string> checked;
  for (const auto& [promise, is_looked_after] : looked_after) {
    if (is_looked_after) {
      checked.emplace_back(promise);
    }
  }
  return checked;
}

DrillRun run_drill(const drill::Drill& drill, std::uint64_t seed, const drill::Profile& profile,
                   const Trace::Reader& reader, std::uint64_t read_from) {
  return Run(drill, seed, profile).play(reader, read_from);
}

drill::RunOutcome run_until_failure(const drill::Drill& drill, std::uint64_t seed,
                                    const std::string& failure) {
  Run run(drill, seed, {});
  run.stop_at(failure);
  return run.play({}, 0).outcome;
}

drill::Users users_from(const drill::Drill& drill, std::uint64_t seed, Millis from) {
  return Run(drill, seed, {}).users_from(from);
}

}  // namespace hearth::sim
