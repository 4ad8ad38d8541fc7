#pragma once

#include "actors/edge/edge_engine_machine.hpp"
#include "actors/edge/edge_machine.hpp"
#include "actors/health/server_checks.hpp"
#include "sim/world/post.hpp"
#include "sim/world/sim_pool.hpp"
#include "sim/world/sim_splicer.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace hearth::sim {

inline constexpr std::uint16_t edge_port = 443;
inline constexpr const char* edge_domain = "homes.test";

/// SimEdge is the simulated side of one life of an edge: the real engine machine on simulated
/// connections.
class SimEdge final : public MachineRules<SimEdge, edge::EdgeEngineMachine> {
 public:
  SimEdge(Network& network, Timers& timers, HostId host, edge::EdgeEngineMachine engine)
      : MachineRules(std::move(engine)),
        timers_(timers),
        splicer_(network, timers, {host, edge_port}, *this),
        pool_(network, timers, host, Role::client) {}

  /// Takes a command of the edge machine.
  void take(const edge::EdgeMachine::Command& command) {
    if (const auto* wanted = std::get_if<edge::EdgeCommand>(&command)) {
      splicer_.post([this, copy = *wanted](Instant now) { return order(copy, now); });
    } else if (const auto* shown = std::get_if<edge::EdgeStatus>(&command)) {
      facts.status = *shown;
    } else if (const auto* found = std::get_if<edge::NameFound>(&command)) {
      names_found.push_back(*found);
    }
  }
  [[nodiscard]] const Durations& routed() { return machine().routed(); }
  health::EdgeFacts facts;
  std::vector<edge::NameFound> names_found;
  Post<edge::EdgeMachine::External> actor;

  SpliceEffects accepted(relay::ConnectionId id, const std::string& source, Instant now) override {
    return for_loop(machine().accepted(id, source, now));
  }
  void waited(Millis time) override { machine().waited(time); }
  void carry_out(edge::RouteWanted wanted) { actor(std::move(wanted)); }
  void carry_out(const edge::SuperPeerTried& trial) { actor(trial); }
  void carry_out(const edge::CallsCounted& calls) { actor(calls); }
  void carry_out(link::ParkingWish wish) { pool_.want(std::move(wish)); }
  void carry_out(edge::OpenData order) {
    const auto& open = std::get<relay::OpenStream>(order.request.order.value());
    splicer_.charge_connection(open.purpose != relay::StreamPurpose::extra);  // That is a trial.
    auto lease = pool_.open(std::move(order.request),
                            [this, attempt = order.attempt](Result<OpenedData> result) {
                              opened(attempt, std::move(result));
                            });
    attempts_.emplace(order.attempt, std::move(lease));
  }
  void carry_out(const edge::Abandon& order) { attempts_.erase(order.attempt); }
  /// A simulated edge has no web site to connect to.
  static void carry_out(const edge::Connect& /*order*/) {}
  void carry_out(edge::Refusal why) { facts.on_refused(why, timers_.now()); }

 private:
  void opened(std::uint64_t attempt, Result<OpenedData> result) {
    attempts_.erase(attempt);
    if (result) {
      splicer_.adopt(std::move(result.value()), [this, attempt](auto upstream, Instant now) {
        return for_loop(machine().connected(attempt, upstream, now));
      });
    } else {
      splicer_.post([this, attempt, why = result.error().code](Instant now) {
        return for_loop(machine().refused(attempt, why, now));
      });
    }
  }

  Timers& timers_;
  SimSplicer splicer_;
  std::map<std::uint64_t, DataLease> attempts_;
  SimPool pool_;  // Ends first, so that the end of an attempt dials nothing.
};

}  // namespace hearth::sim
