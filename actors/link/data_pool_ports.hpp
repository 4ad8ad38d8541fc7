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

/// DataRequest asks for a connection whose preface is complete.
struct DataRequest {
  DataPlace place;
  NodeId peer;  ///< As in `ParkingWish`. The peer counts as in use until the job is forgotten.
  /// Without an order the request is a probe: it makes a new handshake, and reports its round trip.
  std::optional<DataOrder> order;
  Millis patience{5000};  ///< The timeout for connecting, and again for a client order's answer.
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
/// Close the connection, or abandon its dial. For one handed over with `is_watched`, `abort` ends
/// its stream too; without `abort` the driver only stops reporting on it.
struct CloseData {
  DataId id = 0;
  bool abort = false;
};
/// Completes a job. Unless it is a probe, it now owns the connection; further bytes are its stream.
struct HandOverData {
  DataJob job = 0;
  DataId id = 0;                            ///< 0 for a probe.
  std::chrono::microseconds round_trip{0};  ///< Measured in the handshake.
  bool was_parked = false;
  /// If set, the driver keeps answering `IsDelivered` and reports resets until `CloseData`.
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
  std::uint64_t hits = 0;    ///< Streams that found a parked connection.
  std::uint64_t misses = 0;  ///< Streams that waited for a dial.
  std::uint64_t dead = 0;    ///< Orders on parked connections that went unacknowledged.
};

}  // namespace hearth::link
