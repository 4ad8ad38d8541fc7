#include "actors/roles/roles.hpp"
#include "nodes/fleet/member.hpp"
#include "nodes/link/socket.hpp"
#include "nodes/process/drain_socket.hpp"
#include "nodes/process/node_process.hpp"
#include "nodes/relay/splice_engine.hpp"
#include "nodes/roles/roles.hpp"
#include "nodes/support/descriptors.hpp"

#include <algorithm>

namespace hearth::cli {

namespace {

void show(Metrics& metrics, const SpliceCounters& counters) {
  metrics.set_gauge("hearth_splice_active", {}, static_cast<double>(counters.pairs.load()));
  metrics.set_counter("hearth_splice_bytes_total", {{"direction", "to_client"}},
                      static_cast<double>(counters.bytes_to_clients.load()));
  metrics.set_counter("hearth_splice_bytes_total", {{"direction", "to_home"}},
                      static_cast<double>(counters.bytes_to_homes.load()));
  metrics.set_counter("hearth_link_rejected_total", {{"reason", "data_preface"}},
                      static_cast<double>(counters.rejected.load()));
  metrics.set_gauge("hearth_data_connections", {},
                    static_cast<double>(counters.connections.load()));
  metrics.set_gauge("hearth_data_connections_unproven", {},
                    static_cast<double>(counters.unproven.load()));
}

/// The link has half of the descriptors: homes leave some of that to clients, so that one that
/// finds no room is told so, and goes elsewhere.
relay::RelayLimits fitting_limits(std::size_t descriptors) {
  relay::RelayLimits limits;
  limits.homes = std::min(limits.homes, descriptors / 8 * 3);
  limits.streams = std::min(limits.streams, fitting({}, descriptors).limits.connections / 2);
  limits.browsers.strangers = std::min(limits.browsers.strangers, limits.streams / 2);
  return limits;
}

Result<void> serve_super_peer(const SuperPeerOptions& options, FleetMember& member) {
  auto opened =
      NodeProcess::open(member.node(), Role::super_peer, "super-peer", options.listen, member);
  if (!opened) {
    return opened.error();
  }
  auto& process = *opened.value();
  auto listeners = listen_on_all(options.data_listen);
  if (!listeners) {
    return listeners.error();
  }
  ActorInput<relay::RelayMachine> input;
  auto engine =
      SpliceEngine::start(std::move(listeners.value().sockets), fitting({}, descriptor_limit()),
                          [&input](relay::RelayExternal event) { input.post(std::move(event)); });
  if (!engine) {
    return engine.error();
  }
  process.metrics().observe(
      [&counters = engine.value()->counters()](Metrics& metrics) { show(metrics, counters); });
  auto orders =
      DrainSocket::serve(process.data(), [&input](relay::DrainAsked asked) { input.post(asked); });
  if (!orders) {
    return orders.error();
  }
  member.attach(process);
  auto started = process.start({super_peer_actor(
      process.membership(), process.clock(),
      {[&splice = *engine.value(), &desk = *orders.value()](relay::RelayCommand order) {
         if (const auto* shown = std::get_if<relay::DrainShown>(&order)) {
           desk.answer(*shown);
         } else {
           splice.order(std::move(order));
         }
       },
       input.spawned()},
      fitting_limits(descriptor_limit()))});
  if (started) {
    started = process.serve(listeners.value().bound);
  }
  member.detach();
  engine.value()->stop();
  process.stop();
  process.metrics().stop_observing();
  return started;
}

}  // namespace

Result<void> run_super_peer(const SuperPeerOptions& options, StopSignals& stop) {
  FleetMember member(options.node, options.member, Role::super_peer, stop);
  if (const auto joined = member.join(); !joined || !joined.value()) {
    return joined ? Result<void>() : joined.error();
  }
  auto served = serve_super_peer(options, member);
  member.leave();
  return served;
}

}  // namespace hearth::cli
