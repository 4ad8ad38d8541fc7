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

using DataId = std::uint64_t;   ///< A connection of a pool. Never 0, never reused.
using DataJob = std::uint64_t;  ///< A request to a pool. Never 0, never reused.

/// DataRequest asks a pool for a data connection that is authenticated and ready to carry a stream.
struct DataRequest {
  DataPlace place;
  NodeId peer;  ///< The node that the stream is with. It is in use until the job is forgotten.
  /// Without an order the request is a probe: it makes a new handshake, and reports its round trip.
  std::optional<DataOrder> order;
  Millis patience{5000};  ///< The timeout for connecting, and again for a client's stream request.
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
/// Tells the driver to close a connection or abandon its dial. If a stream already owns it (see
/// `HandOverData::is_watched`), only `abort` closes it; otherwise the driver just stops watching.
struct CloseData {
  DataId id = 0;
  bool abort = false;
};
/// Completes a job and gives the caller its connection, whose further bytes are the stream's. A
/// probe, which only measures the round trip, gets no connection.
struct HandOverData {
  DataJob job = 0;
  DataId id = 0;                            ///< 0 if the job only measured the round trip.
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
