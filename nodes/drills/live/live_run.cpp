#include "nodes/drills/live/live_run.hpp"

#include "nodes/common/support/text/time_text.hpp"
#include "nodes/drills/live/account_watch.hpp"
#include "nodes/drills/live/live_driver.hpp"
#include "nodes/drills/live/live_record.hpp"
#include "nodes/drills/live/prober.hpp"
#include "sim/drill/recovery.hpp"
#include "sim/drill/words.hpp"
#include "sim/drill/writer.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <memory>
#include <optional>
#include <poll.h>
#include <utility>

namespace hearth::drill {
namespace {

constexpr Millis start_patience{60'000};    ///< For all to serve, and for the steady state.
constexpr Millis start_window_max{10'000};  ///< A longer one would remember the start-up.
constexpr Millis look_every{100};
/// A fault that came sooner would meet no kept connection, and so spare those who wait longest.
constexpr Millis screens_connect_within{2000};
constexpr Millis renew_every_most{60'000};
/// With fewer requests a second, an outage of 2 s could pass unseen.
constexpr double requests_per_s_min = 4;

/// When the outage began, if `reading` at the time `at` is outside `bound`. A request that hangs
/// shows only at its deadline, so this errs on the early side by that much.
std::optional<Millis> outage_onset(const SteadyState& bound, const Reading& reading, Millis at) {
  if (!reading.judged || bound.holds(*reading.judged)) {
    return std::nullopt;
  }
  Millis oldest{0};
  for (const auto& one : reading.observations) {
    oldest = bound.holds(one.value) ? oldest : std::max(oldest, one.age);
  }
  return std::max(at - oldest - ProbeMeter::deadline, Millis{0});
}

/// Precondition: `method` is not empty.
void move_method(FaultPlan& method, Millis first) {
  const auto shift = first - method.front().at;
  for (auto& fault : method) {
    fault.at += shift;
  }
}

class LiveRun final {
 public:
  explicit LiveRun(const LiveSetting& setting)
      : setting_(setting),
        drill_(setting.plan.drill),
        driver_(setting.plan, setting.cluster, setting.seed),
        record_(drill_.steady_state),
        accounts_(drill_.steady_state, std::max(drill_.topology.clients, 1U)),
        moments_(is_observed() ? std::vector<Moment>{} : moments_of(drill_.method)) {
    for (auto* rate : {&drill_.workload.browse_per_s, &drill_.workload.commands_per_s,
                       &drill_.workload.browsers_per_s}) {
      *rate = *rate > 0 ? std::max(*rate, requests_per_s_min) : 0;
    }
    outcome_.seed = setting.seed;
    outcome_.not_measured = setting.plan.not_measured;
    outcome_.is_observed = is_observed();
  }

  RunOutcome play() {
    const auto deadline = steady_now() + start_patience;
    if (const auto library = reach(deadline)) {
      give_up_on(driver_.lay_distances());
      Prober prober(*library, drill_.topology, drill_.workload, record_);
      command_accounts();
      if (wait_for_steady_state(deadline)) {
        disturb();
      }
    }
    if (!is_observed()) {
      driver_.leave();
    }
    outcome_.sessions_resumed_ratio = record_.resumed_ratio();
    outcome_.counters = record_.counters();
    judge_accounts();
    judge_workload();
    return std::move(outcome_);
  }

 private:
  /// Nothing: the run is over.
  std::optional<Library> reach(Instant deadline) {
    while (true) {
      const auto status = status_of(setting_.cluster);
      if (!status) {
        return abort(status.error().detail);
      }
      if (status.value().all_serve()) {
        return find(status.value(), deadline);
      }
      if (!rest()) {
        return std::nullopt;
      }
      if (steady_now() > deadline) {
        return abort("the cluster did not come up");
      }
    }
  }

  std::optional<Library> find(const ClusterStatus& status, Instant deadline) {
    auto library = find_library(status.gateway, status.token, drill_.workload, [this, deadline] {
      return steady_now() < deadline && !is_asked_to_stop();
    });
    if (!library) {
      return abort(library.error().detail);
    }
    library.value().link = status.link;
    library.value().trusted_root = status.trusted_root;
    return std::move(library.value());
  }

  void command_accounts() {
    if (drill_.workload.commands_per_s == 0) {
      return;
    }
    auto watch = AccountWatch::start(setting_.data, drill_.workload.commands_per_s, accounts_);
    if (watch) {
      watch_ = std::move(watch.value());
    } else {
      abort(watch.error().detail);
    }
  }

  /// Once all is healed: the accounts are read to their ends.
  void judge_accounts() {
    if (!watch_) {
      return;
    }
    watch_->finish();
    if (zero_ != Instant{}) {
      accounts_.judge(zero_, drill_.tolerance, outcome_);
    }
  }

  void judge_workload() {
    const auto count = [this](const char* name) {
      const auto found = outcome_.counters.find(name);
      return found == outcome_.counters.end() ? 0 : found->second;
    };
    const auto expect = [this](const char* key, bool is_wanted, bool happened) {
      if (is_wanted && !happened && !outcome_.aborted) {
        outcome_.idle_workload.emplace_back(key);
      }
    };
    const auto& workload = drill_.workload;
    expect("browse_per_s", workload.browse_per_s > 0, count("pages") > 0);
    expect("streams", workload.streams > 0, count("bytes played") > 0);
    expect("commands_per_s", workload.commands_per_s > 0,
           count("account commands") > count("account commands without an answer"));
  }

  [[nodiscard]] Reading read(std::string_view name, Instant at, std::optional<Millis> window = {}) {
    if (!outcome_.measures(name)) {
      return {};
    }
    return name.starts_with("directory.") ? accounts_.read(name, at, window)
                                          : record_.read(name, at, window);
  }

  bool wait_for_steady_state(Instant deadline) {
    const bool has_browsers = drill_.workload.browsers_per_s > 0 || drill_.workload.screens > 0;
    const auto earliest = steady_now() + (has_browsers ? screens_connect_within : Millis{0});
    while (steady_now() < earliest || !holds(steady_now())) {
      if (!rest()) {
        return false;
      }
      if (steady_now() > deadline) {
        abort("the steady state was never reached");
        return false;
      }
    }
    return true;
  }

  /// Every bound that can be measured has a value, and keeps it.
  [[nodiscard]] bool holds(Instant at) {
    return std::all_of(drill_.steady_state.begin(), drill_.steady_state.end(),
                       [this, at](const SteadyState& bound) {
                         const auto value =
                             read(bound.probe, at, std::min(bound.window, start_window_max)).judged;
                         // Healthy streams have no gaps, and so give that probe no value.
                         return !outcome_.measures(bound.probe) ||
                                (value ? bound.holds(*value) : bound.probe == "stream.gap_p95");
                       });
  }

  void disturb() {
    zero_ = steady_now();
    // An operator may strike at any time, and so gently that no probe shows when.
    const auto count_users_from = zero_ + (is_observed() ? Millis{0} : first_fault(drill_));
    record_.begin(count_users_from);
    accounts_.begin(count_users_from);
    quiet_since_ = rollback_at(drill_);
    next_sample_ = sampled_.every;
    setting_.tell(Millis{0}, "the steady state is reached");
    if (is_observed()) {
      await_operator();
    }
    while (!outcome_.aborted && !is_over() && rest()) {
      const auto at = since_zero();
      strike(at);
      if (!awaits_outage_ && at >= rollback_at(drill_) && !std::exchange(rolled_back_, true)) {
        roll_back();
      }
      watch();
      if (at >= next_sample_) {
        next_sample_ += sampled_.every;
        sample(at);
      }
    }
    finish();
  }

  void await_operator() {
    awaits_outage_ = !drill_.method.empty();
    setting_.tell(Millis{0},
                  fmt::format("observing: cause the fault within {}", spoken(duration_of(drill_))));
    for (const auto& fault : drill_.method) {
      setting_.tell(Millis{0}, fmt::format("the drill expects {}{}", one_line(fault.action),
                                           fault.lasts.count() > 0 ? " for " + spoken(fault.lasts)
                                                                   : std::string{}));
    }
  }

  /// Nobody tells when the operator strikes, so the method is moved to the first outage.
  void look_for_outage(Millis at) {
    auto onset = Millis::max();
    for (const auto& bound : drill_.steady_state) {
      onset = std::min(onset, outage_onset(bound, read(bound.probe, steady_now(), bound.window), at)
                                  .value_or(Millis::max()));
    }
    if (onset != Millis::max()) {
      awaits_outage_ = false;
      move_method(drill_.method, onset);
      quiet_since_ = std::max(rollback_at(drill_), at);
      setting_.tell(at, "an outage has begun");
    }
  }

  /// All that should happen until `at`.
  void strike(Millis at) {
    for (; next_moment_ < moments_.size() && moments_[next_moment_].at <= at && !outcome_.aborted;
         ++next_moment_) {
      const auto& moment = moments_[next_moment_];
      const auto& fault = drill_.method[moment.fault];
      setting_.tell(at, fmt::format("{}{}", one_line(fault.action), moment.begins ? "" : " ends"));
      if (moment.begins) {
        give_up_on(driver_.begin(fault, moment));
        struck_ += outcome_.aborted ? 0 : 1;
      } else {
        driver_.end(fault, moment);
      }
    }
  }

  void roll_back() {
    if (is_observed()) {
      return;
    }
    for (std::size_t i = 0; i < drill_.rollback.size(); ++i) {
      give_up_on(driver_.begin(drill_.rollback[i], {Millis{0}, true, drill_.method.size() + i, 0}));
    }
    driver_.heal_all();
    setting_.tell(since_zero(), "all faults are over");
  }

  void watch() {
    const auto read_bound = [this](const SteadyState& bound) {
      return read(bound.probe, steady_now(), bound.window);
    };
    const auto at = since_zero();
    if (awaits_outage_) {
      look_for_outage(at);
    }
    watch_bounds(drill_, at, read_bound, sampled_);
    for (const auto& [bound, breach] : sampled_.breaches) {
      quiet_since_ = std::max(quiet_since_, breach.recovered ? breach.until : at);
    }
  }

  void sample(Millis at) {
    const auto status = status_of(setting_.cluster);
    if (!status) {
      abort(status.error().detail);
      return;
    }
    record_.saw_error_lines(status.value().error_lines);
    all_serve_ = status.value().all_serve();
    for (const auto& probe : probes()) {
      if (const auto value = read(probe.name, steady_now()).shown) {
        sampled_.by_probe[std::string(probe.name)].push_back({at, *value});
        abort_if(probe.name, *value);
      }
    }
    if (!all_serve_) {
      quiet_since_ = std::max(quiet_since_, at + sampled_.every);
    }
  }

  void abort_if(std::string_view probe, double value) {
    for (const auto& condition : drill_.live.abort_if) {
      const bool leaves =
          condition.side == Side::at_most ? value > condition.bound : value < condition.bound;
      if (condition.probe == probe && leaves) {
        abort(fmt::format("{} went {} its bound", probe,
                          condition.side == Side::at_most ? "above" : "below"));
      }
    }
  }

  /// A cluster that has held long enough after the last fault need not be watched to the end.
  [[nodiscard]] bool is_over() const {
    const auto at = since_zero();
    return at >= duration_of(drill_) ||
           (rolled_back_ && all_serve_ && at >= quiet_since_ + drill_.objectives.hold);
  }

  void finish() {
    sampled_.end = since_zero();
    outcome_.simulated = sampled_.end;
    auto users = record_.users_at(steady_now());
    users.merge(accounts_.users_at(steady_now()));
    sampled_.users = users.sum(steady_now(), zero_);
    const auto status = status_of(setting_.cluster);
    for (const auto& process : status ? status.value().processes : std::vector<LiveProcess>{}) {
      if (!process.serves && !outcome_.aborted) {
        outcome_.waiting_for.push_back(fmt::format("{} to serve", process.name));
      }
    }
    if (awaits_outage_ && !outcome_.aborted) {
      setting_.tell(sampled_.end, "no probe left its bound: the fault was masked, or not caused");
    }
    judge_recovery(drill_, std::move(sampled_), outcome_);
    for (std::size_t i = 0; i < outcome_.faults.size(); ++i) {
      auto& band = outcome_.faults[i];
      band.is_planned = i >= struck_;
      if (band.is_planned) {
        band.end = band.begin;
      } else if (outcome_.aborted) {  // An abort ends all faults.
        band.end = std::min(band.end.value_or(Millis::max()), outcome_.simulated);
      }
    }
  }

  std::nullopt_t abort(std::string why) {
    outcome_.aborted = outcome_.aborted.value_or(std::move(why));
    return std::nullopt;
  }

  void give_up_on(const Result<void>& done) {
    if (!done) {
      abort(done.error().detail);
    }
  }

  [[nodiscard]] bool is_observed() const { return setting_.plan.is_observed; }
  [[nodiscard]] bool is_asked_to_stop() const { return setting_.is_asked_to_stop(); }

  /// False: somebody wants the run to end.
  bool rest() {
    ::poll(nullptr, 0, static_cast<int>(look_every.count()));
    if (is_asked_to_stop()) {
      abort("interrupted");
    }
    if (watch_ && watch_->has_ended()) {
      abort("nobody commands the accounts any more");
    }
    // Distances last from before the steady state on.
    if (const auto at = steady_now(); at >= next_renewal_) {
      next_renewal_ = at + renew_every();
      give_up_on(driver_.renew());
    }
    return !outcome_.aborted;
  }

  [[nodiscard]] Millis since_zero() const {
    return std::chrono::duration_cast<Millis>(steady_now() - zero_);
  }
  [[nodiscard]] Millis renew_every() const {
    return std::min(drill_.live.fault_ttl / 3, renew_every_most);
  }

  const LiveSetting& setting_;
  Drill drill_;  ///< An observed run moves its method.
  LiveDriver driver_;
  LiveRecord record_;
  AccountHistory accounts_;
  std::unique_ptr<AccountWatch> watch_;  ///< Null: the drill has no commands.
  std::vector<Moment> moments_;
  std::size_t next_moment_ = 0;
  std::size_t struck_ = 0;  ///< The faults that this run has begun.
  Instant zero_;
  Millis next_sample_{0};
  Instant next_renewal_;
  Millis quiet_since_{0};  ///< No bound was left since; not before the rollback.
  bool rolled_back_ = false;
  bool all_serve_ = true;
  bool awaits_outage_ = false;  ///< The run is observed, and no bound was left yet.
  Sampled sampled_;
  RunOutcome outcome_;
};

}  // namespace

RunOutcome run_live(const LiveSetting& setting) {
  return LiveRun(setting).play();
}

}  // namespace hearth::drill
