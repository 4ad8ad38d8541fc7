#include "sim/drill/parser.hpp"

#include "sim/drill/atlas.hpp"
#include "sim/drill/control.hpp"
#include "sim/drill/fault_reader.hpp"
#include "sim/drill/measures.hpp"
#include "sim/drill/topology_reader.hpp"
#include "sim/drill/words.hpp"
#include "sim/drill/writer.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <tuple>

namespace hearth::drill {
namespace {

using namespace std::chrono_literals;

constexpr Millis day = 24h;

/// Says why a control cannot fail by `what`, and what to write.
std::string why_not_judged(const Drill& drill, const std::string& what) {
  const auto& bounds = drill.steady_state;
  const bool is_probe = find_probe(what) != nullptr;
  const bool is_bounded = std::any_of(bounds.begin(), bounds.end(),
                                      [&what](const auto& bound) { return bound.probe == what; });
  if (what == "rto") {
    return fmt::format(R"("fails" must name the probe that misses "rto", such as "{}")",
                       bounds.empty() ? "browse.success_ratio" : bounds.front().probe);
  }
  if (is_probe) {
    return fmt::format(R"(the drill judges no "{}"; {})", what,
                       is_bounded ? R"(a probe fails by missing "rto", so set that in [objectives])"
                                  : "add a [[steady_state]] for it");
  }
  if (what == "rpo_events" || std::ranges::count(measures(), what, &Measure::key) > 0) {
    return fmt::format(R"(the drill judges no "{}"; set it in [objectives])", what);
  }
  return "the drill judges no " + not_one_of(what, possible_failures(drill));
}

/// Reads the sections of one file, topology first: targets are checked against it.
class Parser final {
 public:
  explicit Parser(const TomlTable& root) : root_(root, {}, "the drill", problems_) {}

  Drill read() {
    read_head();
    read_section("topology", true, [this](TableReader& reader) {
      reader.need("regions");
      read_topology(reader, drill_.topology);
    });
    read_section("workload", false, [this](TableReader& reader) { read_workload(reader); });
    read_section("objectives", false, [this](TableReader& reader) { read_objectives(reader); });
    read_section("verify", false, [this](TableReader& reader) { read_verify(reader); });
    read_section("sim", false, [this](TableReader& reader) { read_sim(reader); });
    if (const auto& load = drill_.workload;
        drill_.topology.clients == 0 && (load.browsers_per_s > 0 || load.screens > 0)) {
      // Somebody has to create each home's account.
      drill_.topology.clients = drill_.topology.homes - drill_.sim.dormant_homes;
    }
    read_section("live", false, [this](TableReader& reader) { read_live(reader); });
    for (const auto* entry : root_.tables("steady_state")) {
      read_steady_state(*entry);
    }
    drill_.method = read_faults(root_.tables("method"), drill_.topology, &places_);
    drill_.rollback = read_faults(root_.tables("rollback"), drill_.topology, nullptr);
    read_section("control", false, [this](TableReader& reader) { read_control(reader); });
    root_.finish();
    check_sense();
    check_control();
    return std::move(drill_);
  }

  [[nodiscard]] std::vector<Problem> take_problems() { return std::move(problems_); }

 private:
  template <class Read>
  void read_section(std::string_view key, bool required, const Read& read) {
    const auto* entry = required ? root_.need(key) : root_.find(key);
    const auto* table = root_.table(key);
    if (entry != nullptr && table != nullptr) {
      TableReader reader(*table, entry->place, fmt::format("[{}]", key), problems_);
      read(reader);
      reader.finish();
    }
  }

  void read_head() {
    static constexpr std::string_view tolerances[] = {"within", "beyond"};
    if (root_.text("drill", drill_.name, true) && !is_name(drill_.name, 64)) {
      root_.problem(root_.find("drill")->value.place,
                    "\"drill\" must be 1 to 64 lower-case letters, digits and hyphens");
    }
    root_.text("says", drill_.says, true);
    auto tolerance = static_cast<std::size_t>(drill_.tolerance);
    root_.word("tolerance", tolerance, tolerances, true);
    drill_.tolerance = static_cast<Tolerance>(tolerance);
    root_.texts("waits_for", drill_.waits_for);
  }

  void read_workload(TableReader& reader) {
    auto& workload = drill_.workload;
    const auto* entry = reader.find("streams");
    if (const auto* table = reader.table("streams")) {
      TableReader streams(*table, entry->place, "\"streams\"", problems_);
      streams.integer("count", workload.streams, {0, 1e6, true});
      streams.number("rate_mbit", workload.rate_mbit, {0.001, 10'000});
      streams.finish();
    }
    reader.number("browse_per_s", workload.browse_per_s, {0, 1e6});
    reader.number("commands_per_s", workload.commands_per_s, {0, 1e6});
    reader.integer("revocations", workload.revocations, {0, 100'000});
    reader.integer("closings", workload.closings, {0, 100'000});
    reader.integer("feuds", workload.feuds, {0, 100'000});
    reader.integer("thefts", workload.thefts, {0, 100'000});
    reader.number("share_changes_per_s", workload.share_changes_per_s, {0, 1e6});
    reader.number("rescans_per_s", workload.rescans_per_s, {0, 1e6});
    reader.number("profile_changes_per_s", workload.profile_changes_per_s, {0, 1e6});
    reader.integer("films", workload.films, {0, 100'000});
    reader.number("grant_changes_per_s", workload.grant_changes_per_s, {0, 1e6});
    reader.integer("visits", workload.visits, {0, 100'000});
    reader.integer("screens", workload.screens, {0, 100'000});
    reader.number("browsers_per_s", workload.browsers_per_s, {0, 1e6});
    auto& topology = drill_.topology;
    if (workload.browsers_per_s > 0 && topology.servers(Role::edge) == 0) {
      topology.edges_per_region = 1;
    }
    if (workload.streams > 0 && (topology.homes == 0 || topology.clients == 0)) {
      reader.problem(entry->place, "streams need a home and a client, and the topology lacks one");
    }
    const auto requests_per_s = workload.browse_per_s + workload.rescans_per_s +
                                workload.share_changes_per_s + workload.grant_changes_per_s +
                                workload.browsers_per_s;
    if (topology.homes == 0 &&
        (requests_per_s > 0 || workload.films + workload.visits + workload.screens > 0)) {
      reader.problem(reader.place(), "this workload asks homes: set \"homes\" to at least 1");
    }
    // Clients go round the households: the first ones have two before any has three.
    const auto households = std::min(topology.homes, topology.clients);
    const auto contested = workload.feuds + workload.thefts;
    if (contested > households || (contested > 0 && topology.clients < households + contested)) {
      reader.problem(reader.place(),
                     "each of the \"feuds\" and \"thefts\" needs a household with two clients");
    }
  }

  void read_objectives(TableReader& reader) {
    auto& objectives = drill_.objectives;
    if (Millis time{0}; reader.duration("rto", time, {1ms, day})) {
      objectives.rto = time;
    }
    reader.duration("hold", objectives.hold, {1ms, day});
    if (std::uint64_t lost = 0; reader.integer("rpo_events", lost, {0, 1e15})) {
      objectives.rpo_events = lost;
    }
    for (const auto& measure : measures()) {
      Millis time{0};
      double ratio = 0;
      if (measure.time != nullptr && reader.duration(measure.key, time, {1ms, day})) {
        objectives.*measure.time = time;
      } else if (measure.ratio != nullptr && reader.number(measure.key, ratio, {0, 1})) {
        objectives.*measure.ratio = ratio;
      }
    }
    if (reader.flag("no_alert", objectives.no_alert) && objectives.no_alert &&
        objectives.alert_within) {
      reader.problem(reader.place(), R"("no_alert" and "alert_within" exclude each other)");
    }
    reader.integer("percentile", objectives.percentile, {50, 100});
  }

  void read_verify(TableReader& reader) {
    reader.duration("converge_within", drill_.verify.converge_within, {1ms, day});
    reader.duration("without_directories", drill_.verify.without_directories, {1ms, day});
    const auto* entry = reader.find("promises");
    const auto* word = entry == nullptr ? nullptr : std::get_if<std::string>(&entry->value.content);
    if (entry == nullptr || (word != nullptr && *word == "all")) {
      return;
    }
    std::vector<std::string> known;
    for (int i = 1; i <= promises_count; ++i) {
      known.push_back(fmt::format("P{}", i));
    }
    if (word != nullptr) {
      reader.problem(entry->value.place, "\"promises\" must be \"all\" or a list such as [\"P1\"]");
    } else if (reader.texts("promises", drill_.verify.promises)) {
      for (const auto& promise : drill_.verify.promises) {
        if (std::find(known.begin(), known.end(), promise) == known.end()) {
          reader.problem(entry->value.place, "no such promise " + not_one_of(promise, known));
        }
      }
    }
  }

  void read_sim(TableReader& reader) {
    reader.integer("seeds", drill_.sim.seeds, {1, 1e9});
    reader.text("profile", drill_.sim.profile);
    read_without(reader, drill_.sim.without);
    reader.duration("duration", drill_.sim.duration, {1ms, 365 * day});
    reader.duration("node_list_lease", drill_.sim.node_list_lease, {0ms, 365 * day});
    reader.duration("export_every", drill_.sim.export_every, {1s, day});
    reader.integer("link_credit", drill_.sim.link_credit, {0, 65'536});
    reader.integer("link_queue", drill_.sim.link_queue, {0, 65'536});
    reader.integer("link_backlog", drill_.sim.link_backlog, {0, 1U << 30U});
    reader.integer("link_strangers", drill_.sim.link_strangers, {0, 65'536});
    reader.integer("accounts_held", drill_.sim.accounts_held, {0, 1e6});
    reader.integer("snapshot_after", drill_.sim.snapshot_after, {0, 1e6});
    reader.integer("bills", drill_.sim.bills, {0, 1e6});
    reader.integer("relay_homes", drill_.sim.relay_homes, {0, 1e6});
    reader.integer("log_room", drill_.sim.log_room, {0, 1e9});
    reader.flag("mishap", drill_.sim.mishap);
    reader.flag("alerts", drill_.sim.alerts);
    reader.duration("offline_grace", drill_.sim.offline_grace, {1ms, 7 * day});
    reader.integer("quota_bytes", drill_.sim.quota_bytes, {0, 4e9});
    reader.number("account_mbit", drill_.sim.account_mbit, {1, 1e6});
    reader.integer("folders", drill_.sim.folders, {0, 100});
    reader.integer("households", drill_.sim.households, {0, 100'000});
    reader.integer("lans", drill_.sim.lans, {0, 250});
    reader.integer("scale", drill_.sim.scale, {1, 500});
    const auto in_use = std::max(drill_.workload.feuds + drill_.workload.thefts, 1U);
    const auto unused_max = std::max(drill_.topology.homes, in_use) - in_use;
    reader.integer("dormant_homes", drill_.sim.dormant_homes, {0, static_cast<double>(unused_max)});
    if (drill_.sim.households > 0 && drill_.workload.feuds + drill_.workload.thefts > 0) {
      reader.problem(reader.place(),
                     "drawn \"households\" may have one client, and \"feuds\" and \"thefts\" need "
                     "two: leave one of these keys out");
    }
  }

  static void read_without(TableReader& reader, std::vector<std::string>& without) {
    static constexpr std::string_view all[] = {mechanism::signatures,
                                               mechanism::stream_authentication,
                                               mechanism::syncs,
                                               mechanism::link_probes,
                                               mechanism::time_sync,
                                               mechanism::node_list_renewal,
                                               mechanism::spare_connections,
                                               mechanism::shedding};
    reader.texts("without", without);
    for (const auto& word : without) {
      if (std::find(std::begin(all), std::end(all), word) == std::end(all)) {
        reader.problem(reader.find("without")->value.place,
                       fmt::format("no such mechanism {} There are {}",
                                   not_one_of(word, strings(all)), fmt::join(all, ", ")));
      }
    }
  }

  void read_control(TableReader& reader) {
    auto& control = drill_.control.emplace();
    control_place_ = reader.place();
    reader.text("says", control.says, true);
    const auto known = possible_failures(drill_);
    if (reader.text("fails", control.fails, true) &&
        std::find(known.begin(), known.end(), control.fails) == known.end()) {
      reader.problem(reader.find("fails")->value.place, why_not_judged(drill_, control.fails));
    }
    read_without(reader, control.without);
    auto topology = drill_.topology;
    if (const auto* table = reader.table("topology")) {
      TableReader inner(*table, reader.find("topology")->place, "[control.topology]", problems_);
      read_topology(inner, topology);
      inner.finish();
    }
    if (topology != drill_.topology) {
      control.topology = topology;
    }
    std::vector<Place> places;
    control.also = read_faults(reader.tables("also"), topology, &places);
    control.method = read_faults(reader.tables("method"), topology, &places);
    const auto& method = control.method.empty() ? drill_.method : control.method;
    if (!control.also.empty() && !method.empty() && control.also.front().at < method.front().at) {
      reader.problem(places.front(),
                     fmt::format("the recovery time counts from the first fault: \"at\" must not "
                                 "be before {}",
                                 duration_text(method.front().at)));
    }
    if (control.without.empty() && !control.topology && control.also.empty() &&
        method == drill_.method) {
      reader.problem(reader.place(),
                     "[control] takes nothing away: give it \"without\", [control.topology], "
                     "[[control.also]] or [[control.method]]");
    }
  }

  /// The control must be a valid drill itself: its topology may lack a node that the method names.
  void check_control() {
    if (!problems_.empty() || !drill_.control) {
      return;
    }
    for (const auto& problem : parse_drill(to_toml(control_of(drill_)), "").problems) {
      root_.problem(control_place_, "in the control," + problem.substr(problem.find(' ')));
    }
  }

  void read_live(TableReader& reader) {
    static constexpr std::string_view approvals[] = {"required", "none"};
    reader.integer("repeats", drill_.live.repeats, {1, 1000});
    auto approval = static_cast<std::size_t>(drill_.live.approval);
    reader.word("approval", approval, approvals);
    drill_.live.approval = static_cast<Approval>(approval);
    reader.duration("fault_ttl", drill_.live.fault_ttl, {1s, day});
    for (const auto* entry : reader.tables("abort_if")) {
      TableReader inner(std::get<TomlTable>(entry->content), entry->place, "\"abort_if\"",
                        problems_);
      AbortIf abort;
      if (const auto* probe = read_probe(inner, abort.probe)) {
        abort.side = read_bound(inner, *probe, {"below", "above"}, abort.bound);
      }
      inner.finish();
      drill_.live.abort_if.push_back(std::move(abort));
    }
  }

  void read_steady_state(const TomlValue& entry) {
    TableReader reader(std::get<TomlTable>(entry.content), entry.place, "[[steady_state]]",
                       problems_);
    SteadyState state;
    reader.duration("window", state.window, {100ms, day});
    if (const auto* probe = read_probe(reader, state.probe)) {
      state.side = read_bound(reader, *probe, {"at_least", "at_most"}, state.bound);
      reader.finish();
    }
    drill_.steady_state.push_back(std::move(state));
  }

  static const Probe* read_probe(TableReader& reader, std::string& name) {
    if (!reader.text("probe", name, true)) {
      return nullptr;
    }
    const auto* probe = find_probe(name);
    if (probe == nullptr) {
      std::vector<std::string> known;
      for (const auto& one : probes()) {
        known.emplace_back(one.name);
      }
      reader.problem(reader.find("probe")->value.place, "unknown probe " + not_one_of(name, known));
    }
    return probe;
  }

  /// One of the two keys, as the probe's unit is written. The first one is a lower bound.
  static Side read_bound(TableReader& reader, const Probe& probe,
                         std::pair<std::string_view, std::string_view> keys, double& bound) {
    const bool low = reader.find(keys.first) != nullptr;
    const bool high = reader.find(keys.second) != nullptr;
    const auto key = low ? keys.first : keys.second;
    if (low == high) {
      reader.problem(reader.place(), fmt::format("{} needs \"{}\" or \"{}\", and not both",
                                                 reader.name(), keys.first, keys.second));
    } else if (probe.unit == ProbeUnit::duration_ms) {
      Millis duration{0};
      reader.duration(key, duration, {0ms, day});
      bound = static_cast<double>(duration.count());
    } else {
      reader.number(key, bound, {0, probe.unit == ProbeUnit::ratio ? 1 : 1e15});
    }
    return low ? Side::at_least : Side::at_most;
  }

  /// Faults have a time unless `places`, which gets the place of each, is null.
  FaultPlan read_faults(const std::vector<const TomlValue*>& entries, const Topology& topology,
                        std::vector<Place>* places) {
    const bool timed = places != nullptr;
    FaultPlan plan;
    for (const auto* entry : entries) {
      const auto& table = std::get<TomlTable>(entry->content);
      TableReader reader(table, entry->place, name_of_fault(table), problems_);
      const auto fault = read_fault(reader, topology, timed);
      if (!fault) {
        continue;
      }
      if (!plan.empty() && fault->at < plan.back().at) {
        reader.problem(reader.find("at")->value.place,
                       fmt::format("\"at\" is {}, and the fault before it is at {}: write them in "
                                   "the order of time",
                                   duration_text(fault->at), duration_text(plan.back().at)));
      }
      if (timed) {
        places->push_back(entry->place);
      }
      plan.push_back(*fault);
    }
    return plan;
  }

  static std::string name_of_fault(const TomlTable& table) {
    for (const auto& entry : table) {
      const auto* name = std::get_if<std::string>(&entry.value.content);
      if (entry.key == "fault" && name != nullptr) {
        return *name;
      }
    }
    return "a fault";
  }

  /// What only the whole file shows. A drill that cannot run yet may need what is not promised yet.
  void check_sense() {
    if (drill_.objectives.rto && drill_.steady_state.empty()) {
      root_.problem({}, "an objective \"rto\" needs at least one [[steady_state]]");
    }
    if (drill_.sim.duration.count() > 0 && drill_.sim.duration < last_moment(drill_.method)) {
      root_.problem({}, fmt::format("the run lasts {}, and its faults go on until {}",
                                    duration_text(drill_.sim.duration),
                                    duration_text(last_moment(drill_.method))));
    }
    if (!problems_.empty() || drill_.tolerance == Tolerance::beyond || !drill_.runnable()) {
      return;
    }
    for (const auto& excess : excesses(drill_.topology, drill_.method, drill_.rollback)) {
      root_.problem(places_[excess.fault],
                    fmt::format("{} is beyond what is promised: {}",
                                name_of(drill_.method[excess.fault].action), excess.why));
    }
  }

  Drill drill_;
  std::vector<Problem> problems_;
  std::vector<Place> places_;  ///< Of the faults in the method.
  Place control_place_;
  TableReader root_;
};

std::vector<std::string> texts_of(std::vector<Problem> problems, const std::string& file) {
  std::stable_sort(problems.begin(), problems.end(), [](const Problem& a, const Problem& b) {
    return std::tuple(a.place.line, a.place.column) < std::tuple(b.place.line, b.place.column);
  });
  std::vector<std::string> texts;
  for (const auto& problem : problems) {
    texts.push_back(
        fmt::format("{}:{}:{}: {}", file, problem.place.line, problem.place.column, problem.what));
  }
  return texts;
}

}  // namespace

ParsedDrill parse_drill(std::string_view text, const std::string& file,
                        const Variation& variation) {
  if (text.size() > drill_file_bytes_max) {
    return {{}, {fmt::format("{}:1:1: longer than {} bytes", file, drill_file_bytes_max)}};
  }
  auto parsed = parse_toml(text);
  if (const auto* problem = std::get_if<Problem>(&parsed)) {
    return {{}, texts_of({*problem}, file)};
  }
  if (auto why = vary(std::get<TomlTable>(parsed), variation); !why.empty()) {
    return {{}, texts_of({{{}, std::move(why)}}, file)};
  }
  Parser parser(std::get<TomlTable>(parsed));
  ParsedDrill result;
  result.drill = parser.read();
  result.problems = texts_of(parser.take_problems(), file);
  return result;
}

}  // namespace hearth::drill
