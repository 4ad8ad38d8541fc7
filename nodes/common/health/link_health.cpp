#include "nodes/common/health/link_health.hpp"

#include "actors/health/metric_names.hpp"
#include "actors/health/server_checks.hpp"
#include "actors/link/link_self.hpp"
#include "nodes/common/health/outcome_metrics.hpp"
#include "nodes/common/support/monitoring/logging.hpp"

#include <algorithm>
#include <chrono>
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

HealthChecks LinkHealth::checks() const {
  const auto list = list_.load();
  const auto servers = link_.servers.load();
  return health::link_checks({role_, *list, *servers, clock_.now(), clock_.ahead(), is_struck_,
                              link_.needs_no_directory, *link_.outdated.load()});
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
  metrics.describe(health::metric::servers_connected, "Those with which this node has a session.");
  for (const auto role : {Role::directory, Role::super_peer}) {
    const Metrics::Labels labels{{"role", std::string(name_of(role))}};
    const auto listed = std::count_if(list->nodes.begin(), list->nodes.end(),
                                      [role](const auto& node) { return node.role == role; });
    metrics.set_gauge("hearth_servers_listed", labels, static_cast<double>(listed));
    metrics.set_gauge(health::metric::servers_connected, labels,
                      static_cast<double>(connected(role)));
  }
  if (role_ == Role::directory) {
    publish_regions(metrics, *list);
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
  metrics.describe(health::metric::link_rejected, "Connections and frames turned away.");
  for (std::size_t i = 0; i < link::rejection_count; ++i) {
    const auto reason = static_cast<link::Rejection>(i);
    metrics.set_counter(health::metric::link_rejected, {{"reason", std::string(name_of(reason))}},
                        static_cast<double>(link_.of(reason)));
  }
}

/// A region stays with 0 after its retirement, because a series cannot be taken back.
void LinkHealth::publish_regions(Metrics& metrics, const seal::NodeList& list) const {
  constexpr const char* name = "hearth_region_servers_listed";
  metrics.describe(name, "Directories and super-peers of a region that has had a directory.");
  const std::lock_guard lock(mutex_);
  for (const auto& node : list.nodes) {
    if (node.role == Role::directory) {
      regions_.insert(node.region);
    }
  }
  for (const auto& region : regions_) {
    const auto listed = std::ranges::count(list.nodes, region, &seal::ListedNode::region);
    metrics.set_gauge(name, {{"name", region}}, static_cast<double>(listed));
  }
}

void LinkHealth::poll(Instant /*now*/) {
  const auto ahead = clock_.ahead();
  const bool is_off = link::is_listed(role_) && is_clock_off(ahead);
  if (is_off == std::exchange(clock_is_off_, is_off)) {
    return;
  }
  if (is_off) {
    logs::warning("clock.off", health::clock_problem(ahead));
  } else {
    logs::info("clock.right", "this machine's clock agrees with those of the other nodes");
  }
}

}  // namespace hearth::cli
