#pragma once

#include "actors/edge/edge_engine_machine.hpp"
#include "nodes/cluster/relay/splice_engine.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace hearth::edge {

/// EdgeEngine gives an `EdgeEngineMachine` its sockets. It accepts browsers, dials super-peers, and
/// moves the bytes between them with the splice loop of the super-peers.
class EdgeEngine final {
 public:
  /// The functions are called on the engine's thread, and must not block.
  struct Ports {
    std::function<void(RouteWanted)> route_wanted;
    std::function<void(Refusal)> refused;
    SitePorts site = {};
    /// Whether an accepted socket must begin with a PROXY header. Empty: none does.
    std::function<bool(int socket)> is_proxied = {};
    std::function<void(SuperPeerTried)> tried = [](const SuperPeerTried& /*trial*/) {};
    std::function<void(CallsCounted)> counted = [](CallsCounted /*calls*/) {};
  };

  /// Listens on the bound `listeners`. It takes so many `browsers`, in a process that may open
  /// `descriptors` files. Errors: as `SpliceEngine::start`.
  [[nodiscard]] static Result<std::unique_ptr<EdgeEngine>> start(std::vector<UniqueFd> listeners,
                                                                 std::string domain,
                                                                 std::size_t descriptors,
                                                                 std::size_t browsers, Ports ports);
  EdgeEngine(const EdgeEngine&) = delete;
  EdgeEngine& operator=(const EdgeEngine&) = delete;
  ~EdgeEngine();

  /// Any thread; returns at once.
  void order(EdgeCommand command);
  /// Any thread. While it does not listen, browsers are refused at once and try another address.
  void set_listening(bool listens);
  /// Aborts all connections. No port is called afterwards.
  void stop();
  [[nodiscard]] const SpliceCounters& counters() const;
  [[nodiscard]] link::PoolCounts parking() const;
  [[nodiscard]] const Durations& routed() const;

 private:
  class Rules;
  explicit EdgeEngine(std::unique_ptr<Rules> rules);

  std::unique_ptr<Rules> rules_;
};

}  // namespace hearth::edge
