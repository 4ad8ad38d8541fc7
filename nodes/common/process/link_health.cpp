#include "nodes/common/process/link_health.hpp"

#include "actors/link/link_self.hpp"
#include "nodes/common/process/outcome_metrics.hpp"
#include "nodes/common/support/config/node_list_expiry.hpp"
#include "nodes/common/support/monitoring/logging.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <utility>

namespace hearth::cli {

LinkHealth::LinkHealth(Role role, const link::LinkCounters& link, const ComparedClock& clock,
                       const seal::NodeList& list)
    : role_(role), link_(link), clock_(clock) {
  follow(list);
}

void LinkHealth::follow(const seal::NodeList& list) {
  list_ = std::make_shared<const seal::NodeList>(list);
}

std::size_t LinkHealth::connected(Role role) const {
  const auto servers = link_.servers.load();
  return static_cast<std::size_t>(std::count_if(
      servers->begin(), servers->end(), [role](const auto& each) { return each.second == role; }));
}

/// Every super-peer keeps a session with every directory, so a directory sees which are missing.
HealthCheck LinkHealth::check_super_peers() const {
  HealthCheck check{"super_peers"};
  const auto list = list_.load();
  const auto servers = link_.servers.load();
  for (const auto& node : list->nodes) {
    if (node.role == Role::super_peer && !servers->contains(node.id())) {
      check.problems.push_back(
          fmt::format("super-peer {} ({:.8}) does not answer: start it, check that it can reach "
                      "the directories, or remove it from the node list",
                      node.region, to_text(node.id())));
    }
  }
  if (!check.problems.empty() && connected(Role::super_peer) == 0) {
    check.problems.emplace_back("no super-peer is connected, so nothing plays until one is back");
  }
  return check;
}

HealthCheck LinkHealth::check_directory() const {
  HealthCheck check{"directory"};
  if (connected(Role::directory) == 0 && !link_.needs_no_directory) {
    check.problems.emplace_back(
        "no directory is connected, so devices cannot find homes: check the network and that the "
        "server runs; `hearth doctor` tests each step");
  }
  return check;
}

HealthChecks LinkHealth::checks() const {
  HealthCheck expiry{"node_list"};
  // Homes and gateways go by the time of the service, whatever their own clock says.
  const auto now = clock_.now() - (link::is_listed(role_) ? Millis{0} : clock_.ahead());
  if (auto warning = expiry_warning(*list_.load(), now)) {
    expiry.problems.push_back(std::move(*warning));
  }
  if (is_struck_) {
    expiry.problems.emplace_back(
        "the newest node list omits this node: stop it, or have it admitted again");
    expiry.gates_readiness = true;
  }
  return {expiry, role_ == Role::directory ? check_super_peers() : check_directory()};
}

void LinkHealth::publish(Metrics& metrics) const {
  using Seconds = std::chrono::duration<double>;
  const auto list = list_.load();
  publish_gauge(metrics, "hearth_node_list_serial", "Of the node list that is in force.",
                list->serial);
  publish_gauge(metrics, "hearth_node_list_revision", "Amendments of that list by directories.",
                list->revision);
  publish_gauge(metrics, "hearth_node_list_end_timestamp_seconds", "When that list is over.",
                Seconds(list->not_after.time_since_epoch()).count());
  publish_gauge(metrics, "hearth_clock_ahead_seconds",
                "Of the median of the other nodes' clocks; negative: behind.",
                Seconds(clock_.ahead()).count());
  metrics.describe("hearth_servers_listed", "Directories and super-peers in the node list.");
  metrics.describe("hearth_servers_connected", "Those with which this node has a session.");
  for (const auto role : {Role::directory, Role::super_peer}) {
    const Metrics::Labels labels{{"role", std::string(name_of(role))}};
    const auto listed = std::count_if(list->nodes.begin(), list->nodes.end(),
                                      [role](const auto& node) { return node.role == role; });
    metrics.set_gauge("hearth_servers_listed", labels, static_cast<double>(listed));
    metrics.set_gauge("hearth_servers_connected", labels, static_cast<double>(connected(role)));
  }
  if (role_ != Role::client) {
    publish_requests(metrics, link_.served, link_.failed);
  }
  metrics.describe("hearth_link_calls_total", "Connections that came, and what became of them.");
  for (const auto& [stage, count] : {std::pair{"accepted", link::LinkCount::accepted},
                                     {"proven", link::LinkCount::proven},
                                     {"shed", link::LinkCount::shed}}) {
    metrics.set_counter("hearth_link_calls_total", {{"stage", stage}},
                        static_cast<double>(link_.of(count)));
  }
  metrics.describe("hearth_link_rejected_total", "Connections and frames turned away.");
  for (std::size_t i = 0; i < link::rejection_count; ++i) {
    const auto reason = static_cast<link::Rejection>(i);
    metrics.set_counter("hearth_link_rejected_total", {{"reason", std::string(name_of(reason))}},
                        static_cast<double>(link_.of(reason)));
  }
}

void LinkHealth::poll(Instant /*now*/) {
  const auto ahead = clock_.ahead();
  const bool is_off = link::is_listed(role_) && is_clock_off(ahead);
  if (is_off == std::exchange(clock_is_off_, is_off)) {
    return;
  }
  if (is_off) {
    logs::warning("clock.off", "this machine's clock " + clock_error_text(ahead) +
                                   " those of the other nodes: set one of them right");
  } else {
    logs::info("clock.right", "this machine's clock agrees with those of the other nodes");
  }
}

}  // namespace hearth::cli
