#include "nodes/drills/live/drafts.hpp"

#include "nodes/common/support/text/json_text.hpp"
#include "nodes/drills/live/embedded_files.hpp"

#include <algorithm>
#include <cstdint>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <string_view>

namespace hearth::drill {
namespace {

constexpr std::string_view gateway_workload = R"(
[workload]
streams        = { count = 2, rate_mbit = 1 }
browse_per_s   = 4
commands_per_s = 4

[[steady_state]]
probe    = "browse.success_ratio"
at_least = 0.99

[[steady_state]]
probe    = "stream.success_ratio"
at_least = 0.99

[[steady_state]]
probe    = "directory.success_ratio"
at_least = 0.99
)";

constexpr std::string_view nothing_is_lost = R"(rpo_events = 0

[live]
abort_if = [{ probe = "directory.acked_lost", above = 0 }]
)";

constexpr std::string_view phone_workload = R"(
# On the real cluster, this needs `link` in the inventory.
[workload]
browsers_per_s = 4

[[steady_state]]
probe    = "edge.success_ratio"
at_least = 0.99
)";

constexpr std::string_view region_loss = R"(
[[method]]
at     = "10s"
fault  = "region.kill"
region = "{}"
for    = "30s"

[objectives]
{}
percentile = 95
)";

constexpr std::string_view only_its_return_helps =
    "# The other regions cannot stand in, so service returns up to 30 s after this one does.\n";

constexpr std::string_view region_destroyed = R"(
[[method]]
at     = "10s"
fault  = "region.kill"
region = "{}"
disks  = "wipe"
)";

constexpr std::string_view majority_recovered = R"(
# Enter when you would have finished `hearth cluster recover`, and move `rto` as far.
[[method]]
at       = "70s"
fault    = "cluster.recover"
survivor = "{}/directory/1"

[objectives]
rto = "90s"  # the operator's minute, and 30 s
)";

constexpr std::string_view convergence = R"(
[verify]
converge_within = "30s"
)";

std::string topology_text(const Topology& topology) {
  const auto homes = std::max<std::size_t>(topology.regions.size(), 3);
  auto text = fmt::format(R"(
# The servers are the cluster's. The households are a sample, and regions are 40 ms apart.
[topology]
regions  = ["{0}"]
dns      = "{1}"
homes    = {2}
clients  = {2}
gateways = 1
)",
                          fmt::join(topology.regions, R"(", ")"),
                          dns_names[static_cast<std::size_t>(topology.dns)], homes);
  for (const auto& region : topology.regions) {
    text += fmt::format("\n[topology.region.{}]\n", region);
    for (const auto& [role, key] : region_server_keys) {
      text += fmt::format("{:<11} = {}\n", key, topology.servers_in(region, role));
    }
  }
  return text;
}

Draft drafted(const ClusterOutline& cluster, std::string_view name, const std::string& says,
              bool is_promised, const std::string& rest) {
  return {fmt::format("{}.toml", name),
          fmt::format("drill     = \"{}\"\nsays      = {}\ntolerance = \"{}\"\n{}{}{}", name,
                      json_text(says), is_promised ? "within" : "beyond",
                      topology_text(cluster.topology), rest, convergence)};
}

}  // namespace

std::vector<Draft> draft_drills(const ClusterOutline& cluster) {
  const auto& topology = cluster.topology;
  const auto& lost = topology.regions.front();
  const auto left = [&](Role role) {
    return topology.servers(role) - topology.servers_in(lost, role);
  };
  const auto directories = topology.servers(Role::directory);
  const bool fails_over = 2 * left(Role::directory) > directories && left(Role::super_peer) > 0;
  const auto loss = [&lost](bool is_masked, std::string_view masked, std::string_view unmasked) {
    return fmt::format(
        region_loss, lost,
        fmt::format("{}{}", is_masked ? "" : only_its_return_helps, is_masked ? masked : unmasked));
  };
  const auto says = fmt::format("{} loses the region {} for half a minute", cluster.name, lost);
  std::vector drafts{
      drafted(cluster, "lose-region", says + ".", fails_over,
              fmt::format("{}{}{}", gateway_workload,
                          loss(fails_over, R"(rto = "3s")", R"(rto = "60s")"), nothing_is_lost))};
  if (topology.servers(Role::edge) > 0) {
    const bool phones_fail_over =
        std::min({left(Role::edge), left(Role::super_peer), left(Role::directory)}) > 0;
    drafts.push_back(drafted(
        cluster, "lose-region-phones", says + ", while phones play.", phones_fail_over,
        fmt::format("{}{}", phone_workload,
                    loss(phones_fail_over, R"(served_badly = "15s")", R"(served_badly = "60s")"))));
  }
  const auto can_go_on_alone = [&](const std::string& region) {
    const auto own = topology.servers_in(region, Role::directory);
    return own > 0 && 2 * own <= directories && topology.servers_in(region, Role::super_peer) > 0;
  };
  const auto survivor =
      std::find_if(topology.regions.rbegin(), topology.regions.rend(), can_go_on_alone);
  if (survivor != topology.regions.rend()) {
    std::string rest(gateway_workload);
    for (const auto& region : topology.regions) {
      rest += region == *survivor ? "" : fmt::format(region_destroyed, region);
    }
    drafts.push_back(
        drafted(cluster, "lose-majority",
                fmt::format("{} loses all regions but {} for good.", cluster.name, *survivor),
                false, rest + fmt::format(majority_recovered, *survivor)));
  }
  return drafts;
}

Draft draft_inventory(const ClusterOutline& cluster) {
  const auto shipped = live::embedded_file("ssh-systemd.toml");
  const auto from = shipped.find("\n# A running gateway");
  auto text = fmt::format("# You type this name before each run.\ncluster = {}\n{}",
                          json_text(cluster.name),
                          shipped.substr(from, shipped.find("\n# The unit is") - from));
  if (cluster.servers.size() > Inventory::servers_max) {
    text += "\n# The cluster has more servers than an inventory can strike, so use --observe.\n";
    return {"inventory.toml", text};
  }
  for (const auto& server : cluster.servers) {
    text += fmt::format(R"(
[[server]]
name   = {}
host   = {}
region = "{}"
unit   = "{}"
roles  = ["{}"]
)",
                        json_text(server.name), json_text(server.host), server.region, server.unit,
                        fmt::join(server.roles, R"(", ")"));
    if (!server.directory_id.empty()) {
      text += fmt::format("directory_id = {}\n", json_text(server.directory_id));
    }
  }
  return {"inventory.toml", text};
}

}  // namespace hearth::drill
