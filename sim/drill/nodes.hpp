#pragma once
// Which nodes of a topology a fault means, and what they are called.
//
// The service's nodes are named by region, "eu/directory/1" and "eu/super-peer/2"; households and
// their guests by number, "home/3", "client/12", "gateway/1". These live near a region all the
// same: number n near the region of index (n - 1) modulo the regions, or of a longer round in
// which a region of more weight has more turns.

#include "messages/base/types.hpp"

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::drill {

/// How far machines are apart, one way: in the simulator, and in an emulated network.
inline constexpr Millis between_regions{40};
inline constexpr Millis to_households{8};  ///< On top, from anywhere.

enum class Role : std::uint8_t { directory, super_peer, home, client, gateway, edge };

/// Whether nodes of this role belong to the operator, and stand in a region.
[[nodiscard]] constexpr bool is_server(Role role) {
  return role == Role::directory || role == Role::super_peer || role == Role::edge;
}

/// "super-peer" and so on.
[[nodiscard]] std::string_view name_of(Role role);
[[nodiscard]] std::optional<Role> role_from(std::string_view name);

/// Dns is how browsers find the edges.
enum class Dns : std::uint8_t {
  geographic,  ///< gdnsd answers with the nearest region that is healthy.
  plain,       ///< Address records of all edges, as `hearth serve` prints them.
};
/// In drill files, in the order of `Dns`.
inline constexpr std::string_view dns_names[] = {"geographic", "plain"};

inline constexpr std::array<std::pair<Role, std::string_view>, 3> region_server_keys{
    {{Role::directory, "directories"}, {Role::super_peer, "super_peers"}, {Role::edge, "edges"}}};

/// RegionPlan is how one region differs from the others.
struct RegionPlan {
  std::map<Role, std::uint32_t> servers;    ///< In place of the numbers per region.
  std::uint32_t households = 1;             ///< Its weight in the spread of homes and clients.
  std::map<std::string, Millis> distances;  ///< One way, to other regions.

  friend bool operator==(const RegionPlan&, const RegionPlan&) = default;
};

struct Topology {
  std::vector<std::string> regions;  ///< At least one; leaders are rather in the first.
  std::uint32_t directories_per_region = 1;
  std::uint32_t super_peers_per_region = 1;
  std::uint32_t gateways = 0;
  std::uint32_t homes = 0;
  std::uint32_t clients = 0;
  std::uint32_t rocks_homes = 0;       ///< That many homes run real RocksDB, home/1 first.
  std::uint32_t edges_per_region = 0;  ///< With edges, all homes serve browsers.
  Dns dns = Dns::geographic;
  std::map<std::string, RegionPlan> region = {};  ///< By name.

  [[nodiscard]] std::uint32_t servers_in(const std::string& name, Role role) const;
  [[nodiscard]] std::uint32_t servers(Role role) const;
  /// One way, and 0 within a region.
  [[nodiscard]] Millis distance(const std::string& from, const std::string& to) const;
  friend bool operator==(const Topology&, const Topology&) = default;
};

struct Node {
  std::string name;
  Role role = Role::directory;
  std::string region;  ///< It stands in, or lives near.

  friend bool operator==(const Node&, const Node&) = default;
};

/// Every node, by region and role, then homes, clients, gateways by number, then edges.
/// Stable: seeds count on this order.
[[nodiscard]] std::vector<Node> nodes_of(const Topology& topology);

/// A set of nodes: those named, and else all of `role` near `region`. Empty fields match
/// everything. Of these, at most `count` or `percent` (rounded up) are drawn when the fault
/// strikes.
struct NodeChoice {
  std::vector<std::string> names;  ///< Not with `role` or `region`.
  std::optional<Role> role;
  std::string region;
  std::uint32_t count = 0;    ///< 0: all.
  std::uint32_t percent = 0;  ///< 0: all, else 1 to 100. Not with `count`.
  /// The directory that leads this group of accounts when the fault strikes, whichever it is. Goes
  /// with `role` directory alone; a driver knows who it is, here it is one that is drawn.
  std::optional<std::uint32_t> leads = {};

  /// Nothing is chosen: every node, or for a link's far end every node but the near one's.
  [[nodiscard]] bool empty() const { return names.empty() && !role && region.empty(); }
  friend bool operator==(const NodeChoice&, const NodeChoice&) = default;
};

/// Whether only the run tells which of its candidates it takes.
[[nodiscard]] inline bool draws(const NodeChoice& choice) {
  return choice.count > 0 || choice.percent > 0 || choice.leads;
}

/// A number below `bound`, which is at least 1. The one source of chance in this layer.
using Chance = std::function<std::uint64_t(std::uint64_t bound)>;

/// Those that `choice` may mean, before count and percent; in the order of `nodes_of`.
[[nodiscard]] std::vector<Node> candidates(const NodeChoice& choice, const Topology& topology);

/// How many of `candidates` a choice takes.
[[nodiscard]] std::size_t chosen_count(const NodeChoice& choice, std::size_t candidates);

/// Those that are meant, drawn where the choice leaves room; in the order of `nodes_of`.
[[nodiscard]] std::vector<Node> choose(const NodeChoice& choice, const Topology& topology,
                                       const Chance& chance);

}  // namespace hearth::drill
