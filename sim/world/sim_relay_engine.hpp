#pragma once
// The simulated side of a super-peer: the real relay engine machine on simulated connections.

#include "actors/relay/relay_engine_machine.hpp"
#include "sim/world/network.hpp"
#include "sim/world/post.hpp"
#include "sim/world/sim_splicer.hpp"

#include <functional>
#include <map>
#include <memory>
#include <utility>
#include <vector>

namespace hearth::sim {

/// What an evil super-peer does to a chunk that it passes on.
using Meddle = std::function<void(Bytes& chunk)>;

/// What it has passed on in all, as its kernel counts: beside these the bills are checked.
struct Moved {
  std::uint64_t to_client = 0;
  std::uint64_t to_home = 0;
};
/// A client's machine and a home's.
using Parties = std::pair<HostId, HostId>;
using MovedBytes = std::map<Parties, Moved>;

/// One life of the process.
class SimRelayEngine final {
 public:
  /// Listens on `port`. `moved` outlives it.
  SimRelayEngine(Network& network, Timers& timers, HostId host, std::uint16_t port,
                 MovedBytes& moved, relay::ShareLimits limits);
  SimRelayEngine(const SimRelayEngine&) = delete;
  SimRelayEngine& operator=(const SimRelayEngine&) = delete;
  ~SimRelayEngine();

  void order(const relay::RelayCommand& command);
  [[nodiscard]] std::vector<IdleConnection> idle() const { return splicer_.idle(); }
  Post<relay::RelayExternal> machine;
  Meddle meddle;

 private:
  RelayRules rules_;
  SimSplicer splicer_;
};

}  // namespace hearth::sim
