#pragma once

#include "messages/base/types.hpp"
#include "messages/link/frame.hpp"

#include <cstddef>

namespace hearth::link {

/// Every bound of one link. The defaults are those of a node; tests use smaller ones.
struct LinkLimits {
  // Requests to one peer, unanswered. Bulk gets half of each; consensus is not bounded here.
  std::size_t requests_in_flight = 256;
  std::size_t bytes_in_flight = std::size_t{8} << 20U;
  /// Requests to one peer that wait for credit or for a connection.
  std::size_t requests_queued = 4096;
  std::size_t bytes_queued = std::size_t{16} << 20U;

  // From one session, delivered and not yet answered. Above what an honest peer's credit lets out.
  std::size_t inbound_requests = 1024;
  std::size_t inbound_bytes = std::size_t{16} << 20U;
  /// Tells have no answers that could carry credit, so they have a rate. More are dropped.
  std::size_t tells_per_second = 1024;
  std::size_t tell_bytes_per_second = std::size_t{8} << 20U;

  // Bytes on their way to one peer.
  std::size_t unsent_max = std::size_t{1} << 20U;    ///< Sealed, and not yet taken by the wire.
  std::size_t backlog_high = std::size_t{4} << 20U;  ///< Sealed or waiting: we stop reading.
  std::size_t backlog_low = std::size_t{1} << 20U;   ///< We read again.
  std::size_t backlog_max = std::size_t{32} << 20U;  ///< The session is closed.

  // Tunnels.
  std::size_t tunnel_window = std::size_t{256} << 10U;  ///< Sent and not yet known as received.
  std::size_t tunnel_queue = std::size_t{1} << 20U;  ///< Of a bridge, each way; then it is closed.
  std::size_t tunnels_per_session = 1024;

  // Connections.
  std::size_t strangers = 256;  ///< That have not proven a key; the oldest makes room.
  std::size_t strangers_per_source = 64;
  std::size_t sessions = 16'384;
  std::size_t sessions_per_source = 1024;
  /// A server with fewer takes them all back within a second, so its callers need no `RedialPace`.
  std::size_t sessions_many = 1000;
  Millis accept_deadline = limits::handshake_deadline;
  /// See `HandshakeQueue`. A caller is refused if it can expect to wait for longer than
  /// `hello_wait`, and when it has waited twice as long.
  std::size_t hellos_at_once = 4;
  Millis hello_wait{400};
  Millis return_after_max{25'000};  ///< Within the time of P6.
  Millis dial_deadline{5000};       ///< Names, connecting and handshake.
  Millis ping_after{1500};          ///< Of about so much silence.
  Millis silence_max{5000};
  /// Of a client or home that nobody uses. RFC 5382 wants routers to keep a connection for two
  /// hours, but some forget it after four minutes. Each connection lost at rest halves the period,
  /// down to `ping_at_rest_min`.
  Millis ping_at_rest{220'000};
  Millis ping_at_rest_min{55'000};
  Millis silence_at_rest{600'000};  ///< Then such a one has gone.
  /// Of an unused home with its super-peers. P8 needs its loss noticed within `beat_silence_max`.
  Millis beat_period{11'000};
  Millis beat_silence_max{13'000};
  /// A directory that has said nothing for so long, or for four round trips to a super-peer, is
  /// tried through super-peers. The direct way is tried again after `detour_life`.
  Millis detour_after{1000};
  Millis detour_life{300'000};
  /// Two connections, one dialled by each side, that are proven within this time crossed.
  Millis crossing_window{3000};
  /// A process that runs answers within this, when another one comes with its keys.
  Millis twin_patience{1000};

  // Probes, which report a silent peer long before its session is closed (`PeerHealth`).
  Millis probe_period{400};
  Millis probe_after_use{1500};  ///< How long a client probes a directory after a request.
  /// Likewise the super-peer of a tunnel. People turn pages every few seconds, and a page that has
  /// to discover a loss takes over a second.
  Millis probe_after_page{10'000};
  Millis client_patience{500};     ///< For a pong, on top of three round trips.
  Millis directory_patience{700};  ///< Likewise, between directories.
  /// Between directories that are further apart, frames leave in batches, and silence may last
  /// `slow_silence_max`: TCP needs seven round trips to replace a packet that is lost three times.
  Millis slow_round_trip{500};
  Millis batch_period{100};
  Millis slow_silence_max{12'000};
  /// Directories that are at least so far apart repeat their bytes on spare connections.
  Millis spare_round_trip{20};
};

}  // namespace hearth::link
