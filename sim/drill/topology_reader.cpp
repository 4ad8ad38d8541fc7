#include "sim/drill/topology_reader.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>

namespace hearth::drill {
namespace {

constexpr std::size_t regions_max = 16;

void check_regions(TableReader& reader, const std::vector<std::string>& regions) {
  const auto place = reader.find("regions")->value.place;
  if (regions.empty() || regions.size() > regions_max) {
    reader.problem(place, fmt::format("\"regions\" must be 1 to {} names", regions_max));
  }
  for (auto region = regions.begin(); region != regions.end(); ++region) {
    // Files from before the role "edge" may call a region so.
    if (!is_name(*region, 16) || role_from(*region).value_or(Role::edge) != Role::edge) {
      reader.problem(place, fmt::format("a region is 1 to 16 lower-case letters, digits and "
                                        "hyphens, and no role: not \"{}\"",
                                        *region));
    } else if (std::find(regions.begin(), region, *region) != region) {
      reader.problem(place, fmt::format("region \"{}\" is there twice", *region));
    }
  }
}

void read_distances(TableReader& reader, const std::string& name, Topology& topology) {
  for (const auto& other : topology.regions) {
    Millis distance{0};
    if (other == name || !reader.duration(other, distance, {Millis{1}, std::chrono::seconds(1)})) {
      continue;
    }
    const auto back = topology.region.find(other);
    if (back != topology.region.end() && back->second.distances.contains(name) &&
        back->second.distances.at(name) != distance) {
      reader.problem(reader.place(),
                     fmt::format("{} and {} have two distances: give one", name, other));
    }
    topology.region[name].distances[other] = distance;
  }
  reader.finish();
}

void read_region(TableReader& reader, const std::string& name, Topology& topology) {
  auto& plan = topology.region[name];
  for (const auto& [role, key] : region_server_keys) {
    const double most = role == Role::super_peer ? 64 : 16;
    if (std::uint32_t count = 0; reader.integer(key, count, {0, most})) {
      plan.servers[role] = count;
    }
  }
  reader.integer("households", plan.households, {1, 100});
  if (const auto* table = reader.table("distance")) {
    TableReader inner(*table, reader.find("distance")->place, "\"distance\"", reader.problems());
    read_distances(inner, name, topology);
  }
  reader.finish();
}

void read_regions(TableReader& reader, Topology& topology) {
  topology.region.clear();
  for (const auto& name : topology.regions) {
    if (const auto* table = reader.table(name)) {
      TableReader inner(*table, reader.find(name)->place, fmt::format("[topology.region.{}]", name),
                        reader.problems());
      read_region(inner, name, topology);
    }
  }
  reader.finish();
}

}  // namespace

bool is_name(const std::string& text, std::size_t bytes_max) {
  return !text.empty() && text.size() <= bytes_max &&
         std::all_of(text.begin(), text.end(), [](char c) {
           return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-';
         });
}

void read_topology(TableReader& reader, Topology& topology) {
  if (reader.texts("regions", topology.regions)) {
    check_regions(reader, topology.regions);
  }
  reader.integer("directories_per_region", topology.directories_per_region, {0, 16});
  reader.integer("super_peers_per_region", topology.super_peers_per_region, {0, 64});
  reader.integer("edges_per_region", topology.edges_per_region, {0, 16});
  reader.integer("gateways", topology.gateways, {0, 100'000});
  reader.integer("homes", topology.homes, {0, 100'000});
  reader.integer("clients", topology.clients, {0, 100'000});
  reader.integer("rocks_homes", topology.rocks_homes, {0, static_cast<double>(topology.homes)});
  if (std::size_t dns = 0; reader.word("dns", dns, dns_names)) {
    topology.dns = static_cast<Dns>(dns);
  }
  if (const auto* table = reader.table("region")) {
    TableReader inner(*table, reader.find("region")->place, "[topology.region]", reader.problems());
    read_regions(inner, topology);
  }
  // A control may have fewer regions than its drill.
  const auto is_gone = [&topology](const auto& each) {
    return std::ranges::count(topology.regions, each.first) == 0;
  };
  std::erase_if(topology.region, is_gone);
  for (auto& [name, plan] : topology.region) {
    std::erase_if(plan.distances, is_gone);
  }
}

}  // namespace hearth::drill
