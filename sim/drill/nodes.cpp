#include "sim/drill/nodes.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace hearth::drill {
namespace {

constexpr std::array<std::string_view, 6> role_names = {"directory", "super-peer", "home",
                                                        "client",    "gateway",    "edge"};

void add_service(std::vector<Node>& nodes, Role role, const std::string& region,
                 const Topology& topology) {
  for (std::uint32_t i = 1; i <= topology.servers_in(region, role); ++i) {
    nodes.push_back({fmt::format("{}/{}/{}", region, name_of(role), i), role, region});
  }
}

std::vector<std::string> turns_of_regions(const Topology& topology) {
  std::vector<std::string> turns;
  for (std::uint32_t round = 0;; ++round) {
    const auto before = turns.size();
    for (const auto& name : topology.regions) {
      const auto plan = topology.region.find(name);
      if (round < (plan == topology.region.end() ? 1 : plan->second.households)) {
        turns.push_back(name);
      }
    }
    if (turns.size() == before) {
      return turns;
    }
  }
}

void add_people(std::vector<Node>& nodes, Role role, const std::vector<std::string>& turns,
                std::uint32_t count) {
  for (std::uint32_t i = 1; i <= count; ++i) {
    nodes.push_back({fmt::format("{}/{}", name_of(role), i), role, turns[(i - 1) % turns.size()]});
  }
}

bool matches(const NodeChoice& choice, const Node& node) {
  if (!choice.names.empty()) {
    return std::count(choice.names.begin(), choice.names.end(), node.name) > 0;
  }
  return (!choice.role || *choice.role == node.role) &&
         (choice.region.empty() || choice.region == node.region);
}

}  // namespace

std::string_view name_of(Role role) {
  return role_names[static_cast<std::size_t>(role)];
}

std::optional<Role> role_from(std::string_view name) {
  const auto found = std::find(role_names.begin(), role_names.end(), name);
  if (found == role_names.end()) {
    return std::nullopt;
  }
  return static_cast<Role>(found - role_names.begin());
}

std::uint32_t Topology::servers_in(const std::string& name, Role role) const {
  if (const auto plan = region.find(name);
      plan != region.end() && plan->second.servers.contains(role)) {
    return plan->second.servers.at(role);
  }
  if (role == Role::directory) {
    return directories_per_region;
  }
  return role == Role::super_peer ? super_peers_per_region : edges_per_region;
}

std::uint32_t Topology::servers(Role role) const {
  std::uint32_t all = 0;
  for (const auto& name : regions) {
    all += servers_in(name, role);
  }
  return all;
}

Millis Topology::distance(const std::string& from, const std::string& to) const {
  for (const auto& [name, plan] : region) {
    const auto found = plan.distances.find(name == from ? to : from);
    if ((name == from || name == to) && found != plan.distances.end()) {
      return found->second;
    }
  }
  return from == to ? Millis{0} : between_regions;
}

std::vector<Node> nodes_of(const Topology& topology) {
  std::vector<Node> nodes;
  for (const auto& region : topology.regions) {
    add_service(nodes, Role::directory, region, topology);
    add_service(nodes, Role::super_peer, region, topology);
  }
  if (const auto turns = turns_of_regions(topology); !turns.empty()) {
    add_people(nodes, Role::home, turns, topology.homes);
    add_people(nodes, Role::client, turns, topology.clients);
    add_people(nodes, Role::gateway, turns, topology.gateways);
  }
  for (const auto& region : topology.regions) {
    add_service(nodes, Role::edge, region, topology);
  }
  return nodes;
}

std::vector<Node> candidates(const NodeChoice& choice, const Topology& topology) {
  auto nodes = nodes_of(topology);
  std::erase_if(nodes, [&choice](const Node& node) { return !matches(choice, node); });
  return nodes;
}

std::size_t chosen_count(const NodeChoice& choice, std::size_t candidates) {
  if (choice.count > 0 || choice.leads) {
    return std::min<std::size_t>(choice.leads ? 1 : choice.count, candidates);
  }
  return choice.percent > 0 ? (candidates * choice.percent + 99) / 100 : candidates;
}

std::vector<Node> choose(const NodeChoice& choice, const Topology& topology, const Chance& chance) {
  auto nodes = candidates(choice, topology);
  for (auto excess = nodes.size() - chosen_count(choice, nodes.size()); excess > 0; --excess) {
    nodes.erase(nodes.begin() + static_cast<std::ptrdiff_t>(chance(nodes.size())));
  }
  return nodes;
}

}  // namespace hearth::drill
