#include "nodes/drills/live/cluster_outline.hpp"

#include "nodes/common/client/api_client.hpp"
#include "nodes/common/sandbox/program_run.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"
#include "nodes/drills/live/account_watch.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <cctype>
#include <cstdint>
#include <fmt/format.h>
#include <functional>
#include <map>
#include <utility>

namespace hearth::drill {
namespace {

constexpr std::size_t region_bytes_max = 16;
/// The command also asks DNS, which may take several timeouts.
constexpr Millis description_timeout{60'000};

/// A server of `hearth serve` is a region of its own, which is shown by its host. Drills allow
/// fewer characters, and a shortened name may be taken.
std::string region_name_for(std::string shown, const std::vector<std::string>& taken) {
  shown.resize(std::min(shown.size(), region_bytes_max));
  std::ranges::transform(shown, shown.begin(), [](unsigned char each) {
    return std::isalnum(each) != 0 ? static_cast<char>(std::tolower(each)) : '-';
  });
  shown.erase(0, shown.find_first_not_of('-'));  // An IPv6 address begins with a bracket.
  for (auto number = taken.size() + 1;
       shown.empty() || role_from(shown) || std::ranges::contains(taken, shown); ++number) {
    shown = fmt::format("region-{}", number);
  }
  return shown;
}

/// Servers that share a host are shown with their ports, which ssh does not take.
std::string without_port(const std::string& host) {
  const auto endpoint = parse_endpoint(host);
  return endpoint ? endpoint.value().host : host;
}

/// The directory's unit also runs the super-peer and the edge of a `hearth serve`. Directories must
/// be added first.
void add_to_inventory(const cli::Json& node, const std::string& region, bool is_served,
                      std::vector<InventoryServer>& servers) {
  const auto role = cli::text_at(node, "role");
  const auto host = without_port(cli::text_at(node, "host"));
  const auto runs_it = [&](const InventoryServer& server) {
    return server.unit == "hearth-server" && server.host == host && server.region == region &&
           !std::ranges::contains(server.roles, role);
  };
  if (const auto server = std::ranges::find_if(servers, runs_it); server != servers.end()) {
    server->roles.push_back(role);
  } else if (!host.empty()) {
    const bool is_directory = role == name_of(Role::directory);
    const auto unit = is_served && is_directory ? "server" : role;
    const auto id = cli::text_at(node, "id");
    servers.push_back({fmt::format("{}-{}-{}", region, unit, id),
                       host,
                       region,
                       "hearth-" + unit,
                       {role},
                       is_directory ? id : ""});
  }
}

}  // namespace

Result<ClusterOutline> outline_of(std::string_view json) {
  const auto described = input::json_or_null<cli::Json>(json);
  const auto domain = cli::text_at(described, "domain");
  ClusterOutline outline{domain.empty() ? cli::text_at(described, "name") : domain, {}, {}};
  auto& topology = outline.topology;
  topology.super_peers_per_region = 0;
  topology.directories_per_region = 0;
  std::map<std::string, std::string> region_by_shown;
  std::map<std::string, std::uint64_t> leads;
  for (const auto role : {Role::directory, Role::super_peer, Role::edge}) {
    for (const auto& node : cli::list_at(described, "servers")) {
      if (cli::text_at(node, "role") != name_of(role)) {
        continue;
      }
      const auto shown = cli::text_at(node, "region");
      auto& region = region_by_shown[shown];
      if (region.empty()) {
        region = region_name_for(shown, topology.regions);
        topology.regions.push_back(region);
      }
      ++topology.region[region].servers[role];
      leads[region] += cli::number_at(node, "leads");
      add_to_inventory(node, region, cli::flag_at(described, "served"), outline.servers);
    }
  }
  if (topology.servers(Role::directory) == 0) {
    return Error{ErrorCode::message_malformed, "the directory has not described its cluster"};
  }
  std::ranges::stable_sort(topology.regions, std::greater{}, [&](const std::string& region) {
    return std::pair(topology.servers_in(region, Role::directory), leads.at(region));
  });
  if (topology.servers(Role::edge) > 0 && !cli::flag_at(described, "geographicDns")) {
    topology.dns = Dns::plain;
  }
  return outline;
}

Result<ClusterOutline> ask_outline(const std::string& data) {
  const auto run = sandbox::run_program({hearth_program(), "describe-cluster", "--data", data},
                                        sandbox::own_environment());
  if (!run) {
    return Error{ErrorCode::unreachable, "cannot start hearth: " + run.error().detail};
  }
  if (run.value().wait(description_timeout) != 0) {
    constexpr std::string_view prefix = "hearth: ";
    const auto said = sandbox::last_line(run.value().errors);
    return Error{ErrorCode::unreachable,
                 "run this on a server, as the user of its directory: " +
                     said.substr(said.starts_with(prefix) ? prefix.size() : 0)};
  }
  return outline_of(sandbox::last_bytes(run.value().output, Inventory::file_bytes_max));
}

}  // namespace hearth::drill
