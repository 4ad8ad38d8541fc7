#pragma once
// The requests to a pool of data connections, and the effects that its driver carries out.

#include "actors/link/data_preface.hpp"
#include "actors/link/parking_wish.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <variant>
#include <vector>

namespace hearth::link {

using DataId = std::uint64_t;   ///< Identifies a pooled connection. Never 0, never reused.
using DataJob = std::uint64_t;  ///< Identifies a request for a connection. Never 0 or reused.

/// DataRequest asks a pool for a data connection that is authenticated and ready to carry a stream.
struct DataRequest {
  DataPlace place;
  NodeId peer;  ///< The stream's other end. The pool keeps spare connections during the stream.
  /// The message that starts the stream. If empty, a new handshake only measures the round trip.
  std::optional<DataOrder> order;
  Millis patience{5000};  ///< The timeout to get a connection, and again for a client's answer.
};

// ---- effects, to be done in their order ----

/// Connect to one of `endpoints`, and report `connected` or `closed`.
struct DialData {
  DataId id = 0;
  std::vector<seal::Endpoint> endpoints;
};
/// Send `bytes`, at most 8 KiB. A driver that cannot send them at once reports `closed`.
struct SendData {
  DataId id = 0;
  Bytes bytes;
};
/// Tells the driver to close a connection (with a TCP reset if `abort`) or give up its dial. For
/// one already handed to a stream, `abort == false` only ends the driver's reports about it.
struct CloseData {
  DataId id = 0;
  bool abort = false;
};
/// Completes a request to the pool: the caller gets the connection, which now carries the stream.
struct HandOverData {
  DataJob job = 0;
  DataId id = 0;                            ///< The connection. 0 after a mere latency measurement.
  std::chrono::microseconds round_trip{0};  ///< Measured in the handshake.
  bool was_parked = false;
  /// The pool still awaits TCP's acknowledgement of the stream request. Until `CloseData`, the
  /// driver must keep answering `IsDelivered` for this connection and reporting resets.
  bool is_watched = false;
  Instant ordered_at{};
};
struct FailData {
  DataJob job = 0;
  Error error;
};
using PoolEffect = std::variant<DialData, SendData, CloseData, HandOverData, FailData>;
using PoolEffects = std::vector<PoolEffect>;

struct PoolCounts {
  std::size_t parked = 0;
  std::uint64_t hits = 0;    ///< Streams that found an idle connection ready.
  std::uint64_t misses = 0;  ///< Streams that waited for a dial.
  std::uint64_t dead = 0;    ///< Stream requests on idle connections that TCP did not acknowledge.
};

}  // namespace hearth::link
