#include "nodes/cluster/roles/edge_health.hpp"

#include "nodes/common/link/data_pool.hpp"
#include "nodes/common/process/outcome_metrics.hpp"
#include "nodes/common/process/trouble_text.hpp"

#include <fmt/format.h>

namespace hearth::cli {

void EdgeHealth::take(const edge::EdgeStatus& status) {
  const std::lock_guard lock(mutex_);
  status_ = status;
}

/// An absent home and a greedy source are no failures of the service.
void EdgeHealth::on_refused(edge::Refusal why) {
  constexpr Millis overload_shown_for{30'000};
  if (why == edge::Refusal::overloaded) {
    overloaded_until_ = std::chrono::steady_clock::now() + overload_shown_for;
  }
  const std::lock_guard lock(mutex_);
  if (why == edge::Refusal::overloaded ||
      (why == edge::Refusal::too_many && load_ >= crowded_share) ||
      (why == edge::Refusal::home_unreachable && is_fault(status_.trouble))) {
    ++failed_;
  }
}

void EdgeHealth::poll(Instant /*now*/) {
  const std::lock_guard lock(mutex_);
  load_ = static_cast<double>(engine_->counters().connections.load()) /
          static_cast<double>(browsers_max_);
  tell_({load_ >= crowded_share});
}

HealthChecks EdgeHealth::checks() const {
  const std::lock_guard lock(mutex_);
  HealthCheck accepted{"super_peers", {}, true};
  // Kubernetes gives phones to every pod that is ready.
  HealthCheck serving{"serving", {}, status_.is_withdrawn};
  if (status_.is_refused) {
    accepted.problems.push_back(fmt::format("the servers refuse the permit: {}", permit_remedy));
  } else if (status_.super_peers == 0) {
    accepted.problems.emplace_back(
        "no super-peer has accepted this edge, so no browser reaches its home: check that the "
        "servers run, can be reached and are up to date");
  } else if (is_fault(status_.trouble)) {
    serving.problems.push_back(fmt::format("this edge {}", trouble_text(status_.trouble)));
  } else if (status_.is_withdrawn) {
    serving.problems.emplace_back("this edge has recovered, and takes phones again within 10 s");
  }
  return {accepted, serving, overload_.checks().front(),
          capacity_check("capacity", load_, "connections")};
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
  publish_requests(metrics, engine_->routed(), failed_);
  publish_gauge(metrics, "hearth_edge_load_ratio", "The share in use of the limit on connections.",
                load_);
  publish_gauge(metrics, "hearth_edge_super_peers", "Super-peers that have accepted this edge.",
                status_.super_peers);
  publish_gauge(metrics, "hearth_edge_directories", "Directories that have accepted this edge.",
                status_.directories);
  publish_gauge(metrics, "hearth_edge_servers_late", "Servers that this edge avoids as late.",
                status_.servers_late);
  publish_gauge(metrics, "hearth_edge_withdrawn",
                "1 while this edge fails the check of DNS, because others do better.",
                status_.is_withdrawn);
}

}  // namespace hearth::cli
