#pragma once

#include "actors/link/data_pool_ports.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/common/support/network/address.hpp"

#include <chrono>
#include <functional>
#include <memory>

namespace hearth {

class Metrics;

/// OpenedData is a data connection whose preface is over: the next byte is the stream's.
struct OpenedData {
  /// Non-blocking, with TCP_NODELAY, keepalive and a user timeout of 30 s. None for a probe. The
  /// pool may hold a duplicate for a moment, so take it out of epoll before closing it.
  UniqueFd socket;
  std::chrono::microseconds round_trip{0};  ///< Of its handshake.
  bool was_parked = false;
  Instant ordered_at{};  ///< When the order was sent.
};

/// DataPool dials and parks the data connections of a gateway, a home or an edge. It runs a
/// `link::DataPoolMachine` on sockets.
///
/// It has one thread and a `Connector`, which start at first use. Call it from any other thread.
class DataPool final {
 public:
  using Job = link::DataJob;
  using Done = std::function<void(Result<OpenedData>)>;

  /// `role` is `client` or `home`. `source` is the local address to connect from.
  explicit DataPool(Role role, const SocketAddress& source = {});
  DataPool(const DataPool&) = delete;
  DataPool& operator=(const DataPool&) = delete;
  ~DataPool();

  void want(link::ParkingWish wish);
  /// Sends the order on a parked connection, or on a new one. `done` is called once, on the pool's
  /// thread or inside any call of the pool; it must neither block nor call the pool. A client gets
  /// the connection when the home is there, and a home as soon as its order is sent.
  ///
  /// Errors: `unreachable`, `timed_out`, `handshake_failed`, and the other end's refusal.
  Job open(link::DataRequest request, Done done);
  /// Call it for every job: to abandon it, or when its stream is over. Its `done` is not called
  /// after this returns.
  void forget(Job job);
  /// Closes what is parked and abandons all jobs, later ones too.
  void stop();

  [[nodiscard]] link::PoolCounts counts() const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

/// Sets the `hearth_parked_*` metrics.
void show_parking(Metrics& metrics, const link::PoolCounts& counts);

}  // namespace hearth
