#include "nodes/cluster/roles/edge_health.hpp"

#include "nodes/common/health/outcome_metrics.hpp"
#include "nodes/common/link/data_pool.hpp"
#include "nodes/common/support/text/time_text.hpp"

namespace hearth::cli {

void EdgeHealth::take(const edge::EdgeStatus& status) {
  const std::lock_guard lock(mutex_);
  facts_.status = status;
}

void EdgeHealth::on_refused(edge::Refusal why) {
  const std::lock_guard lock(mutex_);
  facts_.on_refused(why, steady_now());
}

bool EdgeHealth::is_overloaded() const {
  const std::lock_guard lock(mutex_);
  return steady_now() < facts_.overloaded_until;
}

void EdgeHealth::poll(Instant now) {
  const std::lock_guard lock(mutex_);
  facts_.load = static_cast<double>(engine_->counters().connections.load()) /
                static_cast<double>(browsers_max_);
  facts_.look(engine_->routed(), now);
  tell_({facts_.load >= health::crowded_share});
}

HealthChecks EdgeHealth::checks() const {
  const std::lock_guard lock(mutex_);
  return health::edge_checks(facts_, steady_now());
}

void EdgeHealth::publish(Metrics& metrics) const {
  const auto& counters = engine_->counters();
  publish_gauge(metrics, "hearth_edge_connections", "Browsers that are joined to their home.",
                counters.pairs.load());
  publish_gauge(metrics, "hearth_edge_connections_pending", "Browsers that are not joined yet.",
                counters.unproven.load());
  publish_gauge(metrics, "hearth_edge_connections_max", "The limit on both.", browsers_max_);
  metrics.set_counter("hearth_edge_bytes_total", {{"direction", "to_browser"}},
                      static_cast<double>(counters.bytes_to_clients.load()));
  metrics.set_counter("hearth_edge_bytes_total", {{"direction", "to_home"}},
                      static_cast<double>(counters.bytes_to_homes.load()));
  show_parking(metrics, engine_->parking());
  const std::lock_guard lock(mutex_);
  publish_requests(metrics, engine_->routed(), facts_.failed);
  publish_gauge(metrics, "hearth_edge_load_ratio", "The share in use of the limit on connections.",
                facts_.load);
  publish_gauge(metrics, "hearth_edge_super_peers", "Super-peers that have accepted this edge.",
                facts_.status.super_peers);
  publish_gauge(metrics, "hearth_edge_directories", "Directories that have accepted this edge.",
                facts_.status.directories);
  publish_gauge(metrics, "hearth_edge_servers_late", "Servers that this edge avoids as late.",
                facts_.status.servers_late);
  publish_gauge(metrics, health::metric::edge_late,
                "1 while this edge hears late from most servers, but reaches them.",
                facts_.is_late());
  publish_gauge(metrics, "hearth_edge_withdrawn",
                "1 while this edge fails the check of DNS, because others do better.",
                facts_.status.is_withdrawn);
}

}  // namespace hearth::cli
