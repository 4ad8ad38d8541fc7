#pragma once

#include "actors/edge/edge_engine_machine.hpp"
#include "actors/edge/edge_machine.hpp"
#include "sim/world/post.hpp"
#include "sim/world/sim_splicer.hpp"

#include <cstdint>
#include <string>

namespace hearth::sim {

inline constexpr std::uint16_t edge_port = 443;
inline constexpr const char* edge_domain = "homes.test";

/// SimEdge is the simulated side of one life of an edge: the real engine machine on simulated
/// connections.
class SimEdge final : public MachineRules<SimEdge, edge::EdgeEngineMachine> {
 public:
  SimEdge(Network& network, Timers& timers, HostId host)
      : MachineRules(edge::EdgeEngineMachine(edge_domain, {})),
        splicer_(network, timers, host, edge_port, *this) {}

  /// Takes a command of the edge machine.
  void take(const edge::EdgeMachine::Command& command) {
    if (const auto* wanted = std::get_if<edge::EdgeCommand>(&command)) {
      splicer_.post([this, copy = *wanted](Instant now) { return order(copy, now); });
    }
  }
  Post<edge::EdgeMachine> actor;

  SpliceEffects accepted(relay::ConnectionId id, const std::string& source, Instant now) override {
    return for_loop(machine().accepted(id, source, now));
  }
  void carry_out(edge::RouteWanted wanted) { actor(std::move(wanted)); }
  void carry_out(const edge::Connect& connect) {
    splicer_.dial(connect.endpoints.front(),
                  [this, attempt = connect.attempt](auto upstream, Instant now) {
                    return for_loop(machine().connected(attempt, upstream, now));
                  });
  }
  /// The machine closes a connection that comes too late.
  static void carry_out(const edge::Abandon& /*attempt*/) {}
  static void carry_out(edge::Refusal /*why*/) {}

 private:
  SimSplicer splicer_;
};

}  // namespace hearth::sim
