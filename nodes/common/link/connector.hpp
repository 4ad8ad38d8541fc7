#pragma once

#include "messages/base/types.hpp"
#include "messages/seal/endpoint.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/common/support/network/resolver.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace hearth {

/// Connector opens TCP connections to peers that have several addresses, some of which may be
/// silent (RFC 8305, Happy Eyeballs). It starts with the address that worked last, and adds the
/// next one after 250 ms or after a refusal. The first to accept wins, and the others are closed.
/// If the peer is a server, it is also tried on loopback when it runs on this machine, and a tunnel
/// through an edge follows: see tunnel_routes.hpp.
///
/// It has one thread, which starts at first use. Call it from any other thread.
class Connector final {
 public:
  using Job = std::uint64_t;  ///< Never 0.
  /// Gets a connected, non-blocking socket, or none if every address has failed.
  using Done = std::function<void(UniqueFd socket)>;

  /// `source` is the local address to connect from. By default the kernel chooses it.
  explicit Connector(Resolver::LookUp look_up = hearth::look_up, const SocketAddress& source = {});
  Connector(const Connector&) = delete;
  Connector& operator=(const Connector&) = delete;
  ~Connector();

  /// `done` is called once, on the connector's thread; it must neither block nor call the
  /// connector. The caller keeps the deadline, and calls `forget` when it has passed.
  ///
  /// An address may accept and turn out to be another host. A caller that retries therefore gives a
  /// `rotation`: earlier successes are ignored, and each name starts at its address of that number.
  Job connect(const std::vector<seal::Endpoint>& endpoints, Done done,
              std::optional<std::uint32_t> rotation = {});
  /// Like `connect`, but never by a tunnel, and `done` gets no socket after `patience`.
  void connect_within(Millis patience, const seal::Endpoint& endpoint, Done done);
  /// Abandons a job. Its `done` is not called after this returns.
  void forget(Job job);
  /// Abandons all jobs, later ones too.
  void stop();

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace hearth
