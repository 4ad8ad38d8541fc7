#include "sim/run/scale.hpp"

#include "messages/directory/presence_messages.hpp"

#include <algorithm>
#include <cstddef>
#include <initializer_list>

namespace hearth::sim {

void scale_limits(const drill::Drill& drill, NodeLimits& limits) {
  // What a deployed super-peer takes with 4 GB (docs/operating/capacity.md).
  constexpr std::size_t deployed_homes = 120'000;
  const auto scale = drill.sim.scale;
  if (scale == 1) {
    return;
  }
  auto& relay = limits.relay;
  if (drill.sim.relay_homes == 0) {
    relay.homes = deployed_homes;
  }
  // Reports of presence then take as many round trips as the real ones.
  relay.presence_part = std::max<std::size_t>(limits::presence_homes_max / scale, 2);
  limits.directory.presence_part = relay.presence_part;
  for (auto* limit :
       {&limits.link.sessions, &limits.link.sessions_many, &relay.homes, &relay.streams,
        &relay.bills, &relay.browsers.strangers, &relay.told_at_least}) {
    *limit = (*limit + scale - 1) / scale;
  }
  // Each server has one session with another, however many households there are.
  for (const auto role : {drill::Role::directory, drill::Role::super_peer, drill::Role::edge}) {
    limits.link.sessions += drill.topology.servers(role);
  }
  limits.edge_scale = scale;
}

void scale_costs(World& world, std::uint32_t scale) {
  for (const auto role : {drill::Role::directory, drill::Role::super_peer, drill::Role::edge}) {
    for (const auto* server : world.nodes(role)) {
      world.network().processor_of(server->host()).scale = scale;
    }
  }
}

void scale_counts(std::uint32_t scale, drill::RunOutcome& outcome) {
  const auto multiply = [scale](std::initializer_list<std::uint64_t*> counts) {
    for (auto* count : counts) {
      *count *= scale;
    }
  };
  if (auto& users = outcome.users) {
    multiply({&users->affected, &users->total, &users->unserved});
    for (auto& kind : users->by_kind) {
      multiply({&kind.affected, &kind.total});
    }
  }
  if (auto& load = outcome.servers) {
    multiply({&load->homes, &load->clients, &load->streams, &load->handshakes_per_s,
              &load->refused_handshakes, &load->homes_without_standby});
  }
  for (auto& series : outcome.work) {
    for (auto& second : series.samples) {
      multiply({&second.offered, &second.useful});
    }
  }
  for (auto& sample : outcome.server_samples) {
    multiply({&sample.homes, &sample.streams});
  }
}

}  // namespace hearth::sim
