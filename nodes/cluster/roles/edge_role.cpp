#include "nodes/cluster/roles/edge_role.hpp"

#include "actors/edge/edge_machine.hpp"
#include "messages/base/limits.hpp"
#include "messages/seal/edge_permit.hpp"
#include "nodes/cluster/edge/edge_engine.hpp"
#include "nodes/cluster/events/event_dump.hpp"
#include "nodes/cluster/fleet/member.hpp"
#include "nodes/cluster/roles/edge_site.hpp"
#include "nodes/common/link/data_pool.hpp"
#include "nodes/common/link/socket.hpp"
#include "nodes/common/link/tunnel_server.hpp"
#include "nodes/common/process/node_process.hpp"
#include "nodes/common/support/descriptors.hpp"
#include "nodes/common/support/files.hpp"
#include "nodes/common/support/tunnel_routes.hpp"

#include <fmt/format.h>
#include <mutex>
#include <utility>

namespace hearth::cli {

namespace {

constexpr std::string_view permit_remedy = "issue a new one with `hearth cluster permit-edge`";

/// EdgeHealth reports whether an edge can pass browsers on.
class EdgeHealth final : public HealthSource {
 public:
  void take(const edge::EdgeStatus& status) {
    const std::lock_guard lock(mutex_);
    status_ = status;
  }

  [[nodiscard]] HealthChecks checks() const override {
    const std::lock_guard lock(mutex_);
    HealthCheck check{"super_peers", {}, true};
    if (status_.is_refused) {
      check.problems.push_back(fmt::format("the servers refuse the permit: {}", permit_remedy));
    } else if (status_.super_peers == 0) {
      check.problems.emplace_back(
          "no super-peer has accepted this edge, so no browser reaches its home: check that the "
          "servers run, can be reached and are up to date");
    }
    return {check};
  }

  void publish(Metrics& metrics) const override {
    const std::lock_guard lock(mutex_);
    publish_gauge(metrics, "hearth_edge_super_peers", "Super-peers that have accepted this edge.",
                  status_.super_peers);
    publish_gauge(metrics, "hearth_edge_directories", "Directories that have accepted this edge.",
                  status_.directories);
  }

 private:
  mutable std::mutex mutex_;
  edge::EdgeStatus status_;
};

void show_edge_traffic(Metrics& metrics, const SpliceCounters& counters) {
  publish_gauge(metrics, "hearth_edge_connections", "Browsers that are joined to their home.",
                counters.pairs.load());
  publish_gauge(metrics, "hearth_edge_connections_pending", "Browsers that are not joined yet.",
                counters.unproven.load());
  metrics.set_counter("hearth_edge_bytes_total", {{"direction", "to_browser"}},
                      static_cast<double>(counters.bytes_to_clients.load()));
  metrics.set_counter("hearth_edge_bytes_total", {{"direction", "to_home"}},
                      static_cast<double>(counters.bytes_to_homes.load()));
}

Result<void> serve_edge(NodeProcess& process, FleetMember& member, const EdgeOptions& options,
                        Bytes permit, const edge::EdgeService& service) {
  auto listeners = listen_on_all(options.listen);
  ActorInput<edge::EdgeMachine> input;
  const auto tunnels = listeners ? TunnelServer::start(is_listed_server) : listeners.error();
  const auto find = [&input](edge::NameWanted wanted) { input.post(std::move(wanted)); };
  const auto site = tunnels ? start_edge_site(process, options, service, find) : tunnels.error();
  const auto dump = site ? EventDump::open(process, options.node, "edge") : site.error();
  if (!dump) {
    return dump.error();
  }
  auto& events = *dump.value();
  auto ports = site.value()->ports();
  ports.tunnels = tunnels.value()->port();
  const auto count_refusal = [&metrics = process.metrics(), &events](edge::Refusal why) {
    const auto reason = edge::refusal_names.at(static_cast<std::size_t>(why));
    metrics.count("hearth_edge_refused_total", {{"reason", std::string(reason)}});
    events.tally({"refused", {{"kind", "browser"}, {"reason", std::string(reason)}}});
  };
  const auto started_engine = edge::EdgeEngine::start(
      std::move(listeners.value().sockets), service.domain, descriptor_limit(),
      {[&input](edge::RouteWanted wanted) { input.post(std::move(wanted)); }, count_refusal,
       ports});
  if (!started_engine) {
    return started_engine.error();
  }
  auto& engine = *started_engine.value();
  process.metrics().observe([&engine](Metrics& metrics) {
    show_edge_traffic(metrics, engine.counters());
    show_parking(metrics, engine.parking());
  });
  const auto health = std::make_shared<EdgeHealth>();
  process.watch(health);
  const auto command = [&engine, &site, health](edge::EdgeMachine::Command order) {
    if (auto* for_engine = std::get_if<edge::EdgeCommand>(&order)) {
      engine.order(std::move(*for_engine));
    } else if (const auto* found = std::get_if<edge::NameFound>(&order)) {
      site.value()->take(*found);
    } else {
      health->take(std::get<edge::EdgeStatus>(order));
      site.value()->show(std::get<edge::EdgeStatus>(order).regions);
    }
  };
  auto machine = std::make_shared<edge::EdgeMachine>(edge::EdgeMachine::Config{
      process.identity().id, std::move(permit), process.membership().nodes});
  const auto is_idle = [&engine] { return engine.counters().connections == 0; };
  member.attach(process, {is_idle, [&input](Bytes renewed) {
                            input.post(edge::NewPermit{std::move(renewed)});
                          }});
  auto outcome =
      process.start({node_actor<edge::EdgeMachine>(std::move(machine), command, input.spawned()),
                     events.actor()});
  if (outcome) {
    outcome = process.serve(listeners.value().bound);
  }
  member.detach();
  engine.stop();
  input.close();
  events.finish(outcome);
  process.stop();
  process.metrics().stop_observing();
  return outcome;
}

}  // namespace

Result<void> run_edge(const EdgeOptions& options, StopSignals& stop) {
  FleetMember member(options.node, options.member, Role::client, stop);
  if (const auto joined = member.join(); !joined || !joined.value()) {
    return joined ? Result<void>() : joined.error();
  }
  const auto opened = NodeProcess::open(member.node(), Role::client, "edge", {}, member);
  auto permit = opened ? read_file(options.permit, limits::ticket_bytes_max) : opened.error();
  if (!permit) {
    return permit.error();
  }
  auto& process = *opened.value();
  const auto verified =
      seal::verify_edge_permit(permit.value(), process.identity().id, process.membership().nodes);
  if (!verified) {
    return Error{verified.error().code, fmt::format("{}: {}; {}", options.permit.string(),
                                                    verified.error().detail, permit_remedy)};
  }
  return serve_edge(process, member, options, std::move(permit.value()), verified.value().service);
}

}  // namespace hearth::cli
