#include "nodes/drills/stress/plan.hpp"

#include "nodes/common/link/socket.hpp"
#include "nodes/common/support/text/terminal.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <set>

namespace hearth::stress {
namespace {

/// For the process itself, and for the accounts and restarts under way.
constexpr std::uint64_t descriptors_spare = 200;
/// Both ends of its data connection, and its file.
constexpr std::uint64_t descriptors_per_stream = 3;
constexpr std::uint64_t stream_bytes_min = 1000;
constexpr std::uint64_t stream_bytes_max = std::uint64_t{64} << 20U;
constexpr std::uint64_t stream_rate_min = 8000;
constexpr std::uint64_t stream_rate_max = 25'000'000;
constexpr std::size_t sources_max = 256;

Error invalid(std::string detail) {
  return {ErrorCode::value_invalid, std::move(detail)};
}

/// A home or client stays connected to two servers of each role, where there are two.
std::uint64_t connections_to(Role role, const seal::NodeList& nodes) {
  const auto listed = std::count_if(nodes.nodes.begin(), nodes.nodes.end(),
                                    [role](const auto& node) { return node.role == role; });
  return listed < 2 ? 1 : 2;
}

bool is_on_ipv4_loopback(const seal::ListedNode& node) {
  return std::all_of(node.control.begin(), node.control.end(), [](const auto& endpoint) {
    return is_loopback(endpoint) && endpoint.host.starts_with("127.");
  });
}

}  // namespace

Result<void> check_plan(const Plan& plan, const seal::NodeList& nodes, std::size_t descriptors) {
  const auto per_node =
      connections_to(Role::directory, nodes) + connections_to(Role::super_peer, nodes);
  const auto needed = descriptors_spare + per_node * plan.homes +
                      (per_node + descriptors_per_stream) * plan.clients;
  if (needed > descriptors) {
    return invalid(fmt::format(
        "{} homes and {} clients need at least {} file descriptors, and the limit is {}: raise "
        "the hard limit (ulimit -Hn), or lower --homes or --clients",
        plan.homes, plan.clients, needed, descriptors));
  }
  if (plan.homes == 0 || plan.homes > Plan::homes_max) {
    return invalid(
        fmt::format("--homes must be 1 to {}: for more, start several runs, each with "
                    "its own --state",
                    Plan::homes_max));
  }
  if (plan.clients > plan.homes * Plan::clients_per_home_max) {
    return invalid(fmt::format("a home has at most {} clients: raise --homes, or lower --clients",
                               Plan::clients_per_home_max));
  }
  if (plan.stream_bytes < stream_bytes_min || plan.stream_bytes > stream_bytes_max) {
    return invalid("--stream-size must be 1kB to 64MiB");
  }
  if (plan.stream_bytes_per_second < stream_rate_min ||
      plan.stream_bytes_per_second > stream_rate_max) {
    return invalid("--stream-rate must be 8kB to 25MB, in bytes per second");
  }
  if (plan.churn > Plan::churn_max) {
    return invalid(fmt::format("--churn must be 0 to {} restarts per minute", Plan::churn_max));
  }
  return {};
}

Result<std::vector<SocketAddress>> choose_sources(const Plan& plan, const seal::NodeList& nodes) {
  const std::size_t needed = (plan.homes + plan.clients - 1) / Plan::nodes_per_source_max + 1;
  std::set<std::string> hosts(plan.sources.begin(), plan.sources.end());
  if (hosts.empty() && needed == 1) {
    return std::vector<SocketAddress>(1);
  }
  if (hosts.empty() && std::all_of(nodes.nodes.begin(), nodes.nodes.end(), is_on_ipv4_loopback)) {
    for (std::size_t i = 0; i < needed; ++i) {
      hosts.insert(fmt::format("127.0.{}.{}", 1 + i / 250, 1 + i % 250));
    }
  }
  if (hosts.size() < needed) {
    return invalid(fmt::format(
        "a server limits the sessions from one address, so {} homes and clients need {} local "
        "addresses: name each with --source, or run at most {} on each machine",
        plan.homes + plan.clients, needed, Plan::nodes_per_source_max));
  }
  if (hosts.size() > sources_max) {
    return invalid(fmt::format("a run uses at most {} source addresses: split it", sources_max));
  }
  std::vector<SocketAddress> sources;
  for (const auto& host : hosts) {
    const auto address = numeric_address({host, 0});
    if (!address || !listen_on(host, 0)) {
      return invalid(fmt::format("--source {} is not an IP address of this machine; see `ip addr`",
                                 cli::printable(host)));
    }
    sources.push_back(*address);
  }
  return sources;
}

Result<std::vector<std::string>> choose_regions(const Plan& plan, const seal::NodeList& nodes) {
  std::set<std::string> regions;
  for (const auto& node : nodes.nodes) {
    if (node.role == Role::super_peer) {
      regions.insert(node.region);
    }
  }
  if (regions.empty()) {
    return invalid("the node list has no super-peer, so no home can attach: add one first");
  }
  if (plan.region.empty()) {
    return std::vector(regions.begin(), regions.end());
  }
  if (!regions.contains(plan.region)) {
    return invalid(fmt::format("--region {} has no super-peer: choose one of {}",
                               cli::printable(plan.region), fmt::join(regions, ", ")));
  }
  return std::vector{plan.region};
}

}  // namespace hearth::stress
