#pragma once

#include "actors/link/data_pool_ports.hpp"
#include "actors/link/parking_policy.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <variant>
#include <vector>

namespace hearth::link {

/// DataPoolMachine decides when a client or a home dials the TCP connections that carry streams,
/// parks them (keeps them idle and ready, as `ParkingPolicy` says) and sends on them the order, the
/// request that starts a stream. It holds each in memory until handshake and order are complete,
/// and relies on a driver, real or simulated, for all I/O. See docs/dev/formats/data_connection.md.
///
/// An order on a parked connection must be acknowledged by TCP within two round trips and
/// `ack_slack`. If it is not, a client repeats it on another connection. A home cannot encrypt a
/// begun stream twice, so it sends `DeclinePair` on another connection, and the client asks again.
class DataPoolMachine {
 public:
  /// Whether the other end has acknowledged any byte of the last `SendData` of a connection.
  using IsDelivered = std::function<bool(DataId)>;
  static constexpr Millis ack_slack{100};
  /// TCP connect timeouts. A client's is shorter, since only it can switch to another super-peer.
  static constexpr Millis client_connect_timeout{3000};
  static constexpr Millis home_connect_timeout{10'000};
  static constexpr Millis handshake_patience{5000};
  /// If the peer closes an idle connection this soon, it counts as a refusal and starts a backoff.
  static constexpr Millis refusal_window{10'000};
  /// A home redials this many times if a super-peer, perhaps flooded, hangs up in the handshake.
  static constexpr unsigned redials_max = 8;

  struct Config {
    Role role = Role::client;
    std::uint64_t seed = 0;
  };

  DataPoolMachine(const Config& config, IsDelivered is_delivered);

  [[nodiscard]] PoolEffects want(ParkingWish wish, Instant now);
  /// Requests a connection under the id `job`, which must exceed all earlier ids. Unless `forget`
  /// is called, one `HandOverData` or `FailData` follows, perhaps at once. Errors: `unreachable`,
  /// `timed_out`, those of `DataInitiator::feed`.
  [[nodiscard]] PoolEffects open(DataJob job, DataRequest request, Instant now);
  /// Abandons a job, or reports that its stream has ended. An unknown job is ignored.
  [[nodiscard]] PoolEffects forget(DataJob job, Instant now);

  [[nodiscard]] PoolEffects connected(DataId id, Instant now);
  /// How many bytes the driver may read from the connection now. 0 if the pool must not read it.
  [[nodiscard]] std::size_t wants(DataId id) const;
  /// Takes bytes that the driver has read from connection `id`: from 1 to `wants(id)` of them.
  [[nodiscard]] PoolEffects bytes(DataId id, BytesView bytes, Instant now);
  /// Reports that a dial or a connection has failed. If `id` is known, its `CloseData` follows.
  [[nodiscard]] PoolEffects closed(DataId id, Instant now);
  [[nodiscard]] PoolEffects tick(Instant now);
  [[nodiscard]] std::optional<Instant> next_tick() const;

  [[nodiscard]] PoolCounts counts() const;

 private:
  enum class State : std::uint8_t { dialling, shaking, parked, asking, watched };
  struct Connection {
    PlaceId place;
    DataInitiator preface;
    State state = State::dialling;
    DataJob job = 0;  ///< The request that this connection serves, or 0 if there is none.
    Instant since{};  ///< When `state` began; for `watched`, when the stream request was sent.
    std::optional<Instant> deadline = {};
    std::chrono::microseconds round_trip{0};
    bool was_parked = false;
    std::uint64_t pair = 0;  ///< The super-peer's id of the stream, kept in order to cancel it.
  };
  struct Job {
    DataRequest request;
    PlaceId place;
    Instant deadline{};
    DataId dial = 0;     ///< The connection dialled while the job waits to send or retry, or 0.
    DataId ordered = 0;  ///< The connection on which the stream request was sent, or 0.
    unsigned redials = 0;
    bool is_retry = false;  ///< The stream request was lost once, and gets no further retry.
  };
  struct Site {
    DataPlace place;
    std::size_t target = 0;
    std::size_t connections = 0;  ///< All connections to this destination, dialling ones too.
    std::set<DataJob> waiting;    ///< The jobs that wait for a connection to start a stream.
    std::set<DataId> spare;       ///< Connections still being opened that no request waits for.
    std::set<DataId> parked;
  };

  DataId dial(const PlaceId& place, DataJob job, Instant now, PoolEffects& out);
  void find_connection(DataJob id, Instant now, PoolEffects& out);
  void stop_waiting(DataJob id);
  void take_ready(DataId id, Instant now, PoolEffects& out);
  [[nodiscard]] bool settle_doubt(DataJob id, Instant now, PoolEffects& out);
  void send_order(DataJob job, DataId id, Instant now, PoolEffects& out);
  void hand_over(DataId id, PoolEffects& out);
  void doubt(DataId id, bool is_closed, Instant now, PoolEffects& out);
  void lose(DataId id, const Error& why, Instant now, PoolEffects& out);
  void lose_ordered(DataId id, const Error& why, Instant now, PoolEffects& out);
  void expire(DataId id, Instant now, PoolEffects& out);
  void fail(DataJob id, const Error& why, Instant now, PoolEffects& out);
  void drop_job(DataJob id, PoolEffects& out);
  void release(DataJob id, Instant now);
  void close(DataId id, bool abort, PoolEffects& out);
  void erase(DataId id);
  void rebalance(Instant now, PoolEffects& out);
  void set_deadline(DataId id, std::optional<Instant> deadline);
  void set_job_deadline(DataJob id, Instant deadline);

  Config config_;
  IsDelivered is_delivered_;
  ParkingPolicy policy_;
  std::optional<Instant> policy_changes_;
  std::map<DataId, Connection> connections_;
  std::map<DataJob, Job> jobs_;        ///< The jobs that are not answered yet.
  std::map<DataJob, NodeId> streams_;  ///< The peer of each stream, until it fails or is forgotten.
  std::map<PlaceId, Site> sites_;
  std::set<std::pair<Instant, DataId>> deadlines_;
  std::set<std::pair<Instant, DataJob>> job_deadlines_;
  DataId last_id_ = 0;
  DataJob last_decline_;  ///< The last id of the pool's own jobs, which cancel streams. Above 2^63.
  PoolCounts counts_;
};

}  // namespace hearth::link
