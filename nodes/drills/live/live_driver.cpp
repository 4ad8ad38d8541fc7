#include "nodes/drills/live/live_driver.hpp"

#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace hearth::drill {
namespace {

using Json = nlohmann::ordered_json;

/// An order outlives its fault by that, so that the driver ends it and not the clock.
constexpr Millis grace{2000};
constexpr Millis at_once{1};
constexpr Millis order_lasts_max = std::chrono::hours(1);

Millis lasts_of(const Fault& fault, Millis ttl) {
  const auto most = std::min(ttl, order_lasts_max);
  return fault.lasts.count() > 0 ? std::min(fault.lasts + grace, most) : most;
}

/// What keeps everybody from `process`.
std::string cut_name(const std::string& process) {
  return "without " + process;
}

std::string process_order(const std::string& order, const std::string& process, Millis lasts) {
  Json json = {{"order", order}, {"process", process}};
  if (lasts.count() > 0) {
    json["for_ms"] = lasts.count();
  }
  return input::dump_json(json);
}

}  // namespace

LiveDriver::LiveDriver(const LivePlan& plan, ClusterOrders cluster, std::uint64_t seed)
    : plan_(plan), cluster_(std::move(cluster)), random_(seed) {}

bool LiveDriver::supports(const FaultAction& action) const {
  return has_live_form(action);
}

Result<void> LiveDriver::begin(const Fault& fault, const Moment& moment) {
  lasts_ = lasts_of(fault, plan_.drill.live.fault_ttl);
  name_ = fmt::format("{}.{}", moment.fault, moment.round);
  auto& lasting = lasting_[{moment.fault, moment.round}];
  return std::visit([&](const auto& action) { return on(action, lasting); }, fault.action);
}

void LiveDriver::end(const Fault& /*fault*/, const Moment& moment) {
  const auto ended = lasting_.extract({moment.fault, moment.round});
  for (const auto& one : ended.empty() ? std::vector<Lasting>{} : ended.mapped()) {
    one.is_network ? end_disturbance(one.target) : static_cast<void>(release(one.target));
  }
}

/// Distances must not lapse even for a moment. BBR would take the round trip that it measures then
/// for the path's own, and throttle its connections for the next 10 s.
void LiveDriver::heal_all() {
  const auto ended = std::exchange(lasting_, {});
  static_cast<void>(cluster_.processes(R"({"order":"heal"})"));
  if (plan_.network && distances_.empty()) {
    static_cast<void>(cluster_.network(R"({"order":"heal"})"));
    return;
  }
  for (const auto& [key, lasting] : ended) {
    for (const auto& one : lasting) {
      if (one.is_network) {
        end_disturbance(one.target);
      }
    }
  }
}

void LiveDriver::leave() {
  distances_.clear();
  heal_all();
}

Result<void> LiveDriver::renew() {
  auto given = give_again(distances_);
  for (const auto& [key, lasting] : lasting_) {
    given = given ? give_again(lasting) : given;
  }
  return given;
}

Result<void> LiveDriver::give_again(const std::vector<Lasting>& lasting) {
  Result<void> given;
  for (const auto& one : lasting) {
    given = given ? give(one.is_network, one.order) : given;
  }
  return given;
}

Result<void> LiveDriver::give(bool is_network, const std::string& order) {
  const auto answer = is_network ? cluster_.network(order) : cluster_.processes(order);
  return answer ? Result<void>() : answer.error();
}

void LiveDriver::forget(const std::string& process) {
  const auto cut = cut_name(process);
  std::size_t cuts = 0;
  for (auto& [key, lasting] : lasting_) {
    std::erase_if(lasting, [&process](const Lasting& one) {
      return !one.is_network && one.target == process;
    });
    cuts += std::erase_if(
        lasting, [&cut](const Lasting& one) { return one.is_network && one.target == cut; });
  }
  if (cuts > 0) {
    end_disturbance(cut);
  }
}

/// Where that fails, the order's own end comes.
void LiveDriver::end_disturbance(const std::string& name) {
  static_cast<void>(give(true, input::dump_json(Json{{"order", "end"}, {"name", name}})));
}

Result<void> LiveDriver::release(const std::string& process) {
  forget(process);
  return give(false, process_order("end", process, Millis{0}));
}

// ---- choices ----

/// Clients have none, and the roles of one server share theirs.
std::vector<std::string> LiveDriver::processes_of(const std::vector<Node>& nodes) const {
  std::vector<std::string> processes;
  for (const auto& node : nodes) {
    if (const auto found = plan_.process_by_node.find(node.name);
        found != plan_.process_by_node.end() &&
        std::find(processes.begin(), processes.end(), found->second) == processes.end()) {
      processes.push_back(found->second);
    }
  }
  return processes;
}

std::vector<std::string> LiveDriver::all_processes() const {
  return processes_of(nodes_of(plan_.drill.topology));
}

Result<std::vector<std::string>> LiveDriver::chosen(const NodeChoice& choice) {
  if (choice.leads) {
    const auto leader = cluster_.leader(*choice.leads);
    return leader ? Result<std::vector<std::string>>(std::vector{leader.value()}) : leader.error();
  }
  auto processes = processes_of(choose(
      choice, plan_.drill.topology, [this](std::uint64_t bound) { return random_.below(bound); }));
  return processes.empty() ? Error{ErrorCode::not_found, "the fault means nobody who has a process"}
                           : Result<std::vector<std::string>>(std::move(processes));
}

// ---- processes ----

Result<void> LiveDriver::hold(const std::string& order, const std::string& process,
                              std::vector<Lasting>& lasting) {
  if (auto given = give(false, process_order(order, process, lasts_)); !given) {
    return given;
  }
  // A disk is emptied once; what has to go on is that the process is down.
  lasting.push_back(
      {false, process, process_order(order == "wipe" ? "kill" : order, process, lasts_)});
  return {};
}

Result<void> LiveDriver::hold_all(const std::string& order,
                                  const Result<std::vector<std::string>>& processes,
                                  std::vector<Lasting>& lasting) {
  if (!processes) {
    return processes.error();
  }
  Result<void> held;
  for (const auto& process : processes.value()) {
    held = held ? hold(order, process, lasting) : held;
  }
  return held;
}

Result<void> LiveDriver::restart(const std::string& order,
                                 const Result<std::vector<std::string>>& processes) {
  if (!processes) {
    return processes.error();
  }
  Result<void> given;
  for (const auto& process : processes.value()) {
    given = given ? give(false, order == "wipe" ? process_order(order, process, at_once)
                                                : process_order(order, process, Millis{0}))
                  : given;
  }
  return given;
}

Result<void> LiveDriver::on(const KillProcess& fault, std::vector<Lasting>& lasting) {
  return hold_all("kill", chosen(fault.nodes), lasting);
}

Result<void> LiveDriver::on(const WipeDisk& fault, std::vector<Lasting>& lasting) {
  return hold_all("wipe", chosen(fault.nodes), lasting);
}

Result<void> LiveDriver::on(const RestartProcess& fault, std::vector<Lasting>& /*lasting*/) {
  return restart("restart", chosen(fault.nodes));
}

Result<void> LiveDriver::on(const UpgradeProcess& fault, std::vector<Lasting>& /*lasting*/) {
  return restart(fault.back ? "downgrade" : "upgrade", chosen(fault.nodes));
}

/// What an operator does by hand: the log goes, the keys stay, and it starts anew.
Result<void> LiveDriver::on(const ResetProcess& fault, std::vector<Lasting>& /*lasting*/) {
  return restart("wipe", chosen(fault.nodes));
}

Result<void> LiveDriver::on(const PauseProcess& fault, std::vector<Lasting>& lasting) {
  return hold_all("pause", chosen(fault.nodes), lasting);
}

Result<void> LiveDriver::cut_off(const std::string& process, std::vector<Lasting>& lasting) {
  const auto name = cut_name(process);
  const auto order = input::dump_json(Json{{"order", "disturb"},
                                           {"name", name},
                                           {"for_ms", lasts_.count()},
                                           {"from", Json::array({process})},
                                           {"block", true}});
  lasting.push_back({true, name, order});
  return give(true, order);
}

/// Its machines are gone, and nobody is left to say that their connections are: without a network
/// the kernel says so all the same.
Result<void> LiveDriver::on(const KillRegion& fault, std::vector<Lasting>& lasting) {
  const auto processes = processes_of(struck_by(fault, plan_.drill.topology));
  Result<void> cut;
  for (const auto& process : plan_.network ? processes : std::vector<std::string>{}) {
    cut = cut ? cut_off(process, lasting) : cut;
  }
  return cut ? hold_all(fault.disks == Disks::wipe ? "wipe" : plan_.region_order, processes,
                        lasting)
             : cut;
}

Result<void> LiveDriver::on(const RestoreRegion& fault, std::vector<Lasting>& /*lasting*/) {
  Result<void> given;
  for (const auto& process : processes_of(struck_by(fault, plan_.drill.topology))) {
    given = given ? release(process) : given;
  }
  return given;
}

/// Its part in the groups is left to the cluster's operator, who goes on if we die.
Result<void> LiveDriver::on(const ReplaceNode& fault, std::vector<Lasting>& /*lasting*/) {
  const auto processes = chosen(fault.nodes);
  for (const auto& process : processes ? processes.value() : std::vector<std::string>{}) {
    forget(process);
  }
  return restart("renew", processes);
}

// ---- links ----

Result<void> LiveDriver::lay_distances() {
  if (!plan_.network) {
    return {};
  }
  lasts_ = std::min(plan_.drill.live.fault_ttl, order_lasts_max);
  Result<void> laid;
  const auto lay = [&](const LinkChoice& links, Millis delay) {
    name_ = fmt::format("distance.{}", distances_.size());
    laid = laid ? disturb(links, input::dump_json(Json{{"delay_ms", delay.count()}}), distances_)
                : laid;
  };
  const auto& regions = plan_.drill.topology.regions;
  for (auto from = regions.begin(); from != regions.end(); ++from) {
    for (auto to = from + 1; to != regions.end(); ++to) {
      LinkChoice links;
      links.from.region = *from;
      links.to.region = *to;
      lay(links, between_regions);
    }
  }
  for (const auto role : {Role::home, Role::gateway}) {
    LinkChoice links;
    links.from.role = role;
    lay(links, to_households);
  }
  return laid;
}

Result<void> LiveDriver::disturb(const LinkChoice& links, const std::string& effect,
                                 std::vector<Lasting>& lasting) {
  const auto from = links.from.empty() ? all_processes() : chosen(links.from);
  auto to = links.to.empty() ? all_processes() : chosen(links.to);
  if (!from || !to) {
    return from ? to.error() : from.error();
  }
  if (links.to.empty() && !links.from.empty()) {
    std::erase_if(to.value(), [&near = from.value()](const std::string& process) {
      return std::find(near.begin(), near.end(), process) != near.end();
    });
  }
  Json order = {{"order", "disturb"},   {"name", name_},    {"for_ms", lasts_.count()},
                {"from", from.value()}, {"to", to.value()}, {"one_way", links.one_way}};
  order.update(input::json_or_null<Json>(effect));
  const auto text = input::dump_json(order);
  auto given = give(true, text);
  if (given) {
    lasting.push_back({true, name_, text});
  }
  return given;
}

Result<void> LiveDriver::on(const PartitionLinks& fault, std::vector<Lasting>& lasting) {
  return disturb(fault.links, R"({"block":true})", lasting);
}

Result<void> LiveDriver::on(const DelayLinks& fault, std::vector<Lasting>& lasting) {
  return disturb(
      fault.links,
      input::dump_json(Json{{"delay_ms", fault.add.count()}, {"jitter_ms", fault.jitter.count()}}),
      lasting);
}

Result<void> LiveDriver::on(const LoseFrames& fault, std::vector<Lasting>& lasting) {
  return disturb(fault.links, input::dump_json(Json{{"loss", fault.ratio}}), lasting);
}

Result<void> LiveDriver::on(const DuplicateFrames& fault, std::vector<Lasting>& lasting) {
  return disturb(fault.links, input::dump_json(Json{{"duplicate", fault.ratio}}), lasting);
}

Result<void> LiveDriver::on(const ReorderFrames& fault, std::vector<Lasting>& lasting) {
  return disturb(
      fault.links,
      input::dump_json(Json{{"reorder", fault.ratio}, {"reorder_within_ms", fault.within.count()}}),
      lasting);
}

Result<void> LiveDriver::on(const LimitBandwidth& fault, std::vector<Lasting>& lasting) {
  const auto rate = draw_rate(fault, [this](auto bound) { return random_.below(bound); });
  return disturb(fault.links, input::dump_json(Json{{"rate_mbit", rate}}), lasting);
}

Result<void> LiveDriver::on(const HealAll& /*fault*/, std::vector<Lasting>& /*lasting*/) {
  heal_all();
  return {};
}

template <class Action>
Result<void> LiveDriver::on(const Action& /*fault*/, std::vector<Lasting>& /*lasting*/) {
  return Error{ErrorCode::value_invalid, fmt::format("{} has no live form", Action::name)};
}

}  // namespace hearth::drill
