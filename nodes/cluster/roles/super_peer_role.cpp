#include "actors/roles/relay_role.hpp"
#include "nodes/cluster/events/event_dump.hpp"
#include "nodes/cluster/events/stream_events.hpp"
#include "nodes/cluster/fleet/member.hpp"
#include "nodes/cluster/relay/splice_engine.hpp"
#include "nodes/cluster/roles/relay_gauges.hpp"
#include "nodes/cluster/roles/roles.hpp"
#include "nodes/cluster/roles/roster.hpp"
#include "nodes/common/health/connection_tracking.hpp"
#include "nodes/common/health/server_room.hpp"
#include "nodes/common/link/socket.hpp"
#include "nodes/common/process/drain_socket.hpp"
#include "nodes/common/process/node_process.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/program/descriptors.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>

namespace hearth::cli {

namespace {

void show(Metrics& metrics, const SpliceCounters& counters) {
  metrics.set_gauge("hearth_splice_active", {}, static_cast<double>(counters.pairs.load()));
  metrics.set_counter("hearth_splice_bytes_total", {{"direction", "to_client"}},
                      static_cast<double>(counters.bytes_to_clients.load()));
  metrics.set_counter("hearth_splice_bytes_total", {{"direction", "to_home"}},
                      static_cast<double>(counters.bytes_to_homes.load()));
  metrics.set_counter("hearth_splice_copied_bytes_total", {},
                      static_cast<double>(counters.bytes_copied.load()));
  metrics.set_counter("hearth_splice_throttled_seconds_total", {{"limit", "bandwidth"}},
                      static_cast<double>(counters.throttled_by_capacity_ns.load()) / 1e9);
  metrics.set_counter("hearth_splice_throttled_seconds_total", {{"limit", "account_bandwidth"}},
                      static_cast<double>(counters.throttled_by_account_ns.load()) / 1e9);
  metrics.set_counter("hearth_link_rejected_total", {{"reason", "data_preface"}},
                      static_cast<double>(counters.rejected.load()));
  metrics.set_gauge("hearth_parked_connections", {}, static_cast<double>(counters.parked.load()));
  metrics.set_gauge("hearth_data_connections", {},
                    static_cast<double>(counters.connections.load()));
  metrics.set_gauge("hearth_data_connections_unproven", {},
                    static_cast<double>(counters.unproven.load()));
}

Result<ServerRoom> room_of(const SuperPeerOptions& options) {
  const auto descriptors = descriptor_limit();
  if (options.max_homes == 0) {
    if (const auto advice = conntrack_advice()) {
      logs::warning("relay.conntrack_low", *advice);
    }
    return room_here();
  }
  const auto room = room_for_homes(options.max_homes, descriptors);
  if (const auto needed =
          room_for_homes(options.max_homes, 0).link_descriptors + ServerRoom::other_descriptors_min;
      needed > descriptors) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("super-peer.max_homes: {} homes need {} file descriptors, and the "
                             "limit is {}: raise the hard limit (ulimit -Hn), or lower the key",
                             options.max_homes, needed, descriptors)};
  }
  return room;
}

/// `fitting` leaves half of what it is given to the link.
SpliceEngineOptions engine_beside(const ServerRoom& room) {
  const auto rest = descriptor_limit() - room.link_descriptors;
  return fitting({}, 2 * std::min<std::size_t>(rest, UINT32_MAX));
}

relay::RelayLimits fitting_limits(const ServerRoom& room) {
  relay::RelayLimits limits;
  limits.homes = room.homes;
  limits.streams = std::min(limits.streams, engine_beside(room).limits.connections / 2);
  limits.browsers.strangers = std::min(limits.browsers.strangers, limits.streams / 2);
  return limits;
}

Result<std::unique_ptr<SpliceEngine>> start_engine(std::vector<UniqueFd> listeners,
                                                   const ServerRoom& room,
                                                   const relay::ShareLimits& shares,
                                                   ActorInput<relay::RelayExternal>& input,
                                                   events::StreamEvents& streams) {
  auto options = engine_beside(room);
  options.shares = shares;
  options.on_join = [&streams](relay::ConnectionId client) {
    streams.joined(client, std::chrono::steady_clock::now());
  };
  return SpliceEngine::start(std::move(listeners), options,
                             [&input, &streams](relay::RelayExternal event) {
                               streams.see(event, std::chrono::steady_clock::now());
                               input.post(std::move(event));
                             });
}

std::shared_ptr<RelayGauges> watch_load(NodeProcess& process, const ServerRoom& room,
                                        const relay::ShareLimits& shares,
                                        ActorInput<relay::RelayExternal>& input,
                                        const SpliceCounters& counters) {
  auto gauges = std::make_shared<RelayGauges>(
      fitting_limits(room), shares.capacity,
      RelayGauges::Ports{[&input](relay::DrainAsked asked) { input.post(asked); },
                         [&counters] {
                           return counters.bytes_to_clients.load() + counters.bytes_to_homes.load();
                         }});
  process.watch(gauges);
  return gauges;
}

Result<void> serve_super_peer(const SuperPeerOptions& options, FleetMember& member) {
  auto opened =
      NodeProcess::open(member.node(), Role::super_peer, "super-peer", options.listen, member);
  if (!opened) {
    return opened.error();
  }
  auto& process = *opened.value();
  const auto room = room_of(options);
  auto listeners = room ? listen_on_all(options.data_listen) : room.error();
  const auto opened_dump =
      listeners ? EventDump::open(process, options.node, "super-peer") : listeners.error();
  if (!opened_dump) {
    return opened_dump.error();
  }
  process.set_room(room.value());
  auto& dump = *opened_dump.value();
  events::StreamEvents streams([&dump](TelemetryEvent event) { dump.emit(std::move(event)); },
                               [&dump](TelemetryEvent event) { dump.tally(std::move(event)); });
  ActorInput<relay::RelayExternal> input;
  auto engine = start_engine(std::move(listeners.value().sockets), room.value(), options.shares,
                             input, streams);
  if (!engine) {
    return engine.error();
  }
  process.metrics().set_gauge("hearth_splice_bandwidth_bytes_per_second", {},
                              static_cast<double>(options.shares.capacity));
  process.metrics().observe(
      [&counters = engine.value()->counters()](Metrics& metrics) { show(metrics, counters); });
  auto orders =
      DrainSocket::serve(process.data(), [&input](relay::DrainAsked asked) { input.post(asked); });
  if (!orders) {
    return orders.error();
  }
  member.attach(process);
  const auto gauges =
      watch_load(process, room.value(), options.shares, input, engine.value()->counters());
  const auto command = [&splice = *engine.value(), &desk = *orders.value(), &dump, &streams,
                        gauges](relay::RelayCommand order) {
    const auto* shown = std::get_if<relay::DrainShown>(&order);
    if (shown != nullptr && shown->id == RelayGauges::request_id) {
      gauges->take(*shown);
    } else if (shown != nullptr) {
      if (shown->draining && shown->counts.streams == 0) {
        dump.begin_flush();
      }
      desk.answer(*shown);
    } else {
      streams.see(order);
      splice.order(std::move(order));
    }
  };
  Roster roster(process, {}, {}, [gauges, &pairs = engine.value()->counters().pairs] {
    return fleet::ServerLoad{.homes = static_cast<std::uint32_t>(gauges->homes()),
                             .streams = static_cast<std::uint32_t>(pairs.load()),
                             .is_draining = gauges->is_draining()};
  });
  auto started =
      process.start({super_peer_actor(process.membership(), process.clock(),
                                      {command, input.spawned()}, fitting_limits(room.value())),
                     dump.actor(), roster.actor()});
  if (started) {
    started = process.serve(listeners.value().bound);
  }
  member.detach();
  engine.value()->stop();
  dump.finish(started);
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
