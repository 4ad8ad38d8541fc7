#include "sim/world/sim_relay_engine.hpp"

#include <utility>

namespace hearth::sim {

SimRelayEngine::SimRelayEngine(Network& network, Timers& timers, HostId host, std::uint16_t port,
                               MovedBytes& moved, relay::ShareLimits limits)
    : rules_({}, [this](relay::RelayExternal event) { machine(std::move(event)); }),
      splicer_(network, timers, {host, port}, rules_, limits) {
  splicer_.passing = [this, &moved](HostId client, HostId home, bool is_to_client, Bytes& chunk) {
    auto& counted = moved[{client, home}];
    (is_to_client ? counted.to_client : counted.to_home) += chunk.size();
    if (meddle) {
      meddle(chunk);
    }
  };
}

SimRelayEngine::~SimRelayEngine() = default;

void SimRelayEngine::order(const relay::RelayCommand& command) {
  splicer_.post([this, command](Instant now) { return rules_.order(command, now); });
}

}  // namespace hearth::sim
