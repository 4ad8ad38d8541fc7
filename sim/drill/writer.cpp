#include "sim/drill/writer.hpp"

#include "sim/drill/fault_fields.hpp"
#include "sim/drill/measures.hpp"
#include "sim/drill/words.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <utility>
#include <vector>

namespace hearth::drill {
namespace {

using Pairs = std::vector<std::pair<std::string, std::string>>;

std::string quote(std::string_view text) {
  std::string out = "\"";
  for (const char c : text) {
    if (c == '"' || c == '\\') {
      out += '\\';
      out += c;
    } else if (static_cast<unsigned char>(c) < 0x20 || c == 0x7f) {
      out += fmt::format("\\u{:04x}", static_cast<unsigned>(c));
    } else {
      out += c;
    }
  }
  return out + '"';
}

std::string quote(Millis duration) {
  return quote(duration_text(duration));
}

std::string toml_array_of(const std::vector<std::string>& texts) {
  std::vector<std::string> elements;
  for (const auto& text : texts) {
    elements.push_back(quote(text));
  }
  return fmt::format("[{}]", fmt::join(elements, ", "));
}

std::string inline_table(const Pairs& pairs) {
  std::vector<std::string> elements;
  for (const auto& [key, value] : pairs) {
    elements.push_back(key + " = " + value);
  }
  return pairs.empty() ? "{}" : fmt::format("{{ {} }}", fmt::join(elements, ", "));
}

Pairs pairs_of(const NodeChoice& choice) {
  if (choice.leads) {
    return {{"leads", std::to_string(*choice.leads)}};
  }
  Pairs pairs;
  if (!choice.names.empty()) {
    pairs.emplace_back("nodes", toml_array_of(choice.names));
  }
  if (choice.role) {
    pairs.emplace_back("role", quote(name_of(*choice.role)));
  }
  if (!choice.region.empty()) {
    pairs.emplace_back("region", quote(choice.region));
  }
  if (choice.count > 0) {
    pairs.emplace_back("count", std::to_string(choice.count));
  }
  if (choice.percent > 0) {
    pairs.emplace_back("percent", std::to_string(choice.percent));
  }
  return pairs;
}

/// "eu" where one word says it.
std::string shortest(const NodeChoice& choice) {
  const auto pairs = pairs_of(choice);
  if (pairs.size() == 1 && choice.names.size() == 1) {
    return quote(choice.names.front());
  }
  const bool word = pairs.size() == 1 && !choice.leads && (choice.role || !choice.region.empty());
  return word ? pairs.front().second : inline_table(pairs);
}

/// Writes the fields of a fault that are not as in a fresh one of its sort.
class FieldWriter final : public FieldVisitor {
 public:
  void nodes(NodeChoice& choice, Roles /*allowed*/) override {
    for (auto& pair : pairs_of(choice)) {
      pairs_.push_back(std::move(pair));
    }
  }
  void links(LinkChoice& choice) override {
    part("from", choice.from, {});
    part("to", choice.to, {});
    if (choice.one_way) {
      pairs_.emplace_back("one_way", "true");
    }
    if (choice.backbone) {
      pairs_.emplace_back("backbone", "true");
    }
  }
  void part(std::string_view key, NodeChoice& choice, Roles /*allowed*/) override {
    if (choice != NodeChoice{}) {
      pairs_.emplace_back(key, shortest(choice));
    }
  }
  void region(std::string_view key, std::string& name) override {
    pairs_.emplace_back(key, quote(name));
  }
  void node(std::string_view key, std::string& name, Role /*role*/) override {
    pairs_.emplace_back(key, quote(name));
  }
  void number(std::string_view key, double& number, NumberRule /*rule*/) override {
    pairs_.emplace_back(key, number_text(number));
  }
  void integer(std::string_view key, std::uint64_t& number, NumberRule /*rule*/) override {
    pairs_.emplace_back(key, std::to_string(number));
  }
  void duration(std::string_view key, Millis& duration, DurationRule /*rule*/) override {
    pairs_.emplace_back(key, quote(duration));
  }
  void flag(std::string_view key, bool& flag) override {
    pairs_.emplace_back(key, flag ? "true" : "false");
  }
  void word(std::string_view key, std::size_t& index, std::span<const std::string_view> words,
            bool /*required*/) override {
    pairs_.emplace_back(key, quote(words[index]));
  }
  void kinds(std::string_view key, std::vector<std::string>& kinds) override {
    pairs_.emplace_back(key, toml_array_of(kinds));
  }

  Pairs take() { return std::move(pairs_); }

 private:
  Pairs pairs_;
};

Pairs fields_of(FaultAction action) {
  FieldWriter writer;
  visit_fields(action, writer);
  return writer.take();
}

/// `[name]` with its keys in columns; nothing without keys.
std::string section(std::string_view header, const Pairs& pairs) {
  std::size_t width = 0;
  for (const auto& pair : pairs) {
    width = std::max(width, pair.first.size());
  }
  std::string out = header.empty() || pairs.empty() ? "" : fmt::format("\n{}\n", header);
  for (const auto& [key, value] : pairs) {
    out += fmt::format("{:<{}} = {}\n", key, width, value);
  }
  return out;
}

Pairs head_of(const Drill& drill) {
  Pairs pairs = {{"drill", quote(drill.name)},
                 {"says", quote(drill.says)},
                 {"tolerance", drill.tolerance == Tolerance::within ? "\"within\"" : "\"beyond\""}};
  if (!drill.waits_for.empty()) {
    pairs.emplace_back("waits_for", toml_array_of(drill.waits_for));
  }
  return pairs;
}

std::string regions_table(const Topology& topology) {
  Pairs regions;
  for (const auto& [name, plan] : topology.region) {
    Pairs pairs{{"households", std::to_string(plan.households)}};
    for (const auto& [role, key] : region_server_keys) {
      if (plan.servers.contains(role)) {
        pairs.emplace_back(key, std::to_string(plan.servers.at(role)));
      }
    }
    Pairs distances;
    for (const auto& [other, distance] : plan.distances) {
      if (std::ranges::count(topology.regions, other) > 0) {
        distances.emplace_back(other, quote(distance));
      }
    }
    pairs.emplace_back("distance", inline_table(distances));
    if (std::ranges::count(topology.regions, name) > 0) {  // `shrink` takes regions away.
      regions.emplace_back(name, inline_table(pairs));
    }
  }
  return inline_table(regions);
}

Pairs topology_of(const Topology& topology) {
  Pairs pairs = {{"regions", toml_array_of(topology.regions)},
                 {"directories_per_region", std::to_string(topology.directories_per_region)},
                 {"super_peers_per_region", std::to_string(topology.super_peers_per_region)}};
  if (topology.edges_per_region > 0) {
    pairs.emplace_back("edges_per_region", std::to_string(topology.edges_per_region));
  }
  if (topology.dns != Dns::geographic) {
    pairs.emplace_back("dns", quote(dns_names[static_cast<std::size_t>(topology.dns)]));
  }
  if (topology.gateways > 0) {
    pairs.emplace_back("gateways", std::to_string(topology.gateways));
  }
  pairs.emplace_back("homes", std::to_string(topology.homes));
  pairs.emplace_back("clients", std::to_string(topology.clients));
  if (topology.rocks_homes > 0) {
    pairs.emplace_back("rocks_homes", std::to_string(topology.rocks_homes));
  }
  if (!topology.region.empty()) {
    pairs.emplace_back("region", regions_table(topology));
  }
  return pairs;
}

Pairs workload_of(const Workload& workload) {
  Pairs pairs;
  if (workload.streams > 0 || workload.rate_mbit != Workload{}.rate_mbit) {
    pairs.emplace_back("streams", inline_table({{"count", std::to_string(workload.streams)},
                                                {"rate_mbit", number_text(workload.rate_mbit)}}));
  }
  for (const auto& [key, rate] : {std::pair{"browse_per_s", workload.browse_per_s},
                                  {"commands_per_s", workload.commands_per_s},
                                  {"share_changes_per_s", workload.share_changes_per_s},
                                  {"rescans_per_s", workload.rescans_per_s},
                                  {"profile_changes_per_s", workload.profile_changes_per_s},
                                  {"grant_changes_per_s", workload.grant_changes_per_s},
                                  {"browsers_per_s", workload.browsers_per_s}}) {
    if (rate > 0) {
      pairs.emplace_back(key, number_text(rate));
    }
  }
  for (const auto& [key, count] : {std::pair{"revocations", workload.revocations},
                                   {"closings", workload.closings},
                                   {"feuds", workload.feuds},
                                   {"thefts", workload.thefts},
                                   {"films", workload.films},
                                   {"visits", workload.visits},
                                   {"screens", workload.screens}}) {
    if (count > 0) {
      pairs.emplace_back(key, std::to_string(count));
    }
  }
  return pairs;
}

std::string bound_text(const std::string& probe, double bound) {
  const auto* known = find_probe(probe);
  return known != nullptr && known->unit == ProbeUnit::duration_ms
             ? quote(Millis(static_cast<std::int64_t>(bound)))
             : number_text(bound);
}

Pairs steady_state_of(const SteadyState& state) {
  return {
      {"probe", quote(state.probe)},
      {state.side == Side::at_least ? "at_least" : "at_most", bound_text(state.probe, state.bound)},
      {"window", quote(state.window)}};
}

Pairs objectives_of(const Objectives& objectives) {
  Pairs pairs;
  if (objectives.rto) {
    pairs.emplace_back("rto", quote(*objectives.rto));
  }
  const auto add = [&](const Measure& measure) {
    if (const auto goal = measure.goal(objectives)) {
      pairs.emplace_back(measure.key, measure.time != nullptr
                                          ? quote(Millis(static_cast<std::int64_t>(*goal)))
                                          : number_text(*goal));
    }
  };
  add(measures().front());  // A drill's hash depends on this order.
  pairs.emplace_back("hold", quote(objectives.hold));
  if (objectives.rpo_events) {
    pairs.emplace_back("rpo_events", std::to_string(*objectives.rpo_events));
  }
  std::ranges::for_each(measures().subspan(1), add);
  if (objectives.no_alert) {
    pairs.emplace_back("no_alert", "true");
  }
  if (objectives.percentile != Objectives{}.percentile) {
    pairs.emplace_back("percentile", std::to_string(objectives.percentile));
  }
  return pairs;
}

Pairs verify_of(const Verification& verify) {
  Pairs pairs = {{"promises", verify.promises.empty() ? "\"all\"" : toml_array_of(verify.promises)},
                 {"converge_within", quote(verify.converge_within)}};
  if (verify.without_directories.count() > 0) {
    pairs.emplace_back("without_directories", quote(verify.without_directories));
  }
  return pairs;
}

Pairs sim_of(const SimSettings& sim) {
  Pairs pairs = {{"seeds", std::to_string(sim.seeds)}, {"profile", quote(sim.profile)}};
  if (!sim.without.empty()) {
    pairs.emplace_back("without", toml_array_of(sim.without));
  }
  if (sim.duration.count() > 0) {
    pairs.emplace_back("duration", quote(sim.duration));
  }
  if (sim.offline_grace.count() > 0) {
    pairs.emplace_back("offline_grace", quote(sim.offline_grace));
  }
  if (sim.node_list_lease.count() > 0) {
    pairs.emplace_back("node_list_lease", quote(sim.node_list_lease));
  }
  if (sim.export_every != SimSettings{}.export_every) {
    pairs.emplace_back("export_every", quote(sim.export_every));
  }
  if (sim.alerts) {
    pairs.emplace_back("alerts", "true");
  }
  if (sim.mishap) {
    pairs.emplace_back("mishap", "true");
  }
  const std::pair<const char*, std::uint32_t> limits[] = {{"link_credit", sim.link_credit},
                                                          {"link_queue", sim.link_queue},
                                                          {"link_backlog", sim.link_backlog},
                                                          {"link_strangers", sim.link_strangers},
                                                          {"accounts_held", sim.accounts_held},
                                                          {"snapshot_after", sim.snapshot_after},
                                                          {"bills", sim.bills},
                                                          {"relay_homes", sim.relay_homes},
                                                          {"log_room", sim.log_room},
                                                          {"quota_bytes", sim.quota_bytes},
                                                          {"folders", sim.folders},
                                                          {"households", sim.households},
                                                          {"dormant_homes", sim.dormant_homes},
                                                          {"lans", sim.lans}};
  for (const auto& [key, limit] : limits) {
    if (limit > 0) {
      pairs.emplace_back(key, std::to_string(limit));
    }
  }
  if (sim.account_mbit > 0) {
    pairs.emplace_back("account_mbit", fmt::format("{}", sim.account_mbit));
  }
  if (sim.scale > 1) {
    pairs.emplace_back("scale", std::to_string(sim.scale));
  }
  return pairs;
}

Pairs live_of(const LiveSettings& live) {
  Pairs pairs = {{"repeats", std::to_string(live.repeats)},
                 {"approval", live.approval == Approval::required ? "\"required\"" : "\"none\""},
                 {"fault_ttl", quote(live.fault_ttl)}};
  std::vector<std::string> tables;
  for (const auto& abort : live.abort_if) {
    tables.push_back(inline_table({{"probe", quote(abort.probe)},
                                   {abort.side == Side::at_least ? "below" : "above",
                                    bound_text(abort.probe, abort.bound)}}));
  }
  if (!tables.empty()) {
    pairs.emplace_back("abort_if", fmt::format("[{}]", fmt::join(tables, ", ")));
  }
  return pairs;
}

Pairs fault_of(const Fault& fault, bool timed) {
  Pairs pairs;
  if (timed) {
    pairs.emplace_back("at", quote(fault.at));
  }
  pairs.emplace_back("fault", quote(name_of(fault.action)));
  for (auto& pair : fields_of(fault.action)) {
    pairs.push_back(std::move(pair));
  }
  if (fault.lasts.count() > 0) {
    pairs.emplace_back("for", quote(fault.lasts));
  }
  if (fault.times > 1) {
    pairs.emplace_back("every", quote(fault.every));
    pairs.emplace_back("times", std::to_string(fault.times));
  }
  return pairs;
}

std::string control_sections(const Control& control, const Topology& drills) {
  Pairs head = {{"says", quote(control.says)}, {"fails", quote(control.fails)}};
  if (!control.without.empty()) {
    head.emplace_back("without", toml_array_of(control.without));
  }
  auto out = section("[control]", head);
  if (control.topology) {
    // A key that is left out would keep the drill's value, so the zeros are written too.
    auto pairs = topology_of(*control.topology);
    for (const auto& [key, count] : {std::pair{"gateways", control.topology->gateways},
                                     {"rocks_homes", control.topology->rocks_homes}}) {
      if (count == 0) {
        pairs.emplace_back(key, "0");
      }
    }
    if (control.topology->dns == Dns::geographic && drills.dns != Dns::geographic) {
      pairs.emplace_back("dns", quote(dns_names[0]));
    }
    if (control.topology->region.empty() && !drills.region.empty()) {
      pairs.emplace_back("region", "{}");
    }
    out += section("[control.topology]", pairs);
  }
  for (const auto& fault : control.method) {
    out += section("[[control.method]]", fault_of(fault, true));
  }
  for (const auto& fault : control.also) {
    out += section("[[control.also]]", fault_of(fault, true));
  }
  return out;
}

}  // namespace

std::string to_toml(const Drill& drill) {
  auto out = section("", head_of(drill));
  out += section("[topology]", topology_of(drill.topology));
  out += section("[workload]", workload_of(drill.workload));
  for (const auto& state : drill.steady_state) {
    out += section("[[steady_state]]", steady_state_of(state));
  }
  for (const auto& fault : drill.method) {
    out += section("[[method]]", fault_of(fault, true));
  }
  for (const auto& fault : drill.rollback) {
    out += section("[[rollback]]", fault_of(fault, false));
  }
  out += section("[objectives]", objectives_of(drill.objectives));
  out += section("[verify]", verify_of(drill.verify));
  out += section("[sim]", sim_of(drill.sim));
  out += section("[live]", live_of(drill.live));
  return drill.control ? out + control_sections(*drill.control, drill.topology) : out;
}

std::string one_line(const FaultAction& action) {
  std::string out(name_of(action));
  auto separator = " ";
  for (const auto& [key, value] : fields_of(action)) {
    auto plain = value;
    std::erase(plain, '"');
    out += fmt::format("{}{} = {}", separator, key, plain);
    separator = ", ";
  }
  return out;
}

}  // namespace hearth::drill
