#pragma once
// What is said to and by a super-peer. It sees ids, keys and byte counts, never content.

#include "messages/base/ids.hpp"
#include "messages/base/types.hpp"
#include "messages/envelope/message_kind.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

namespace hearth::limits {

inline constexpr std::size_t sealed_request_bytes_max = 1024;

}  // namespace hearth::limits

namespace hearth::relay {

/// By a home, to the actor "relay": from now on it is reachable here. A second attachment of the
/// same home replaces the first. Refused: `certificate_invalid`, `account_closed`; `limit_reached`
/// and `stopping`: another super-peer may take it.
struct AttachHome {
  static constexpr MessageKind kind{200};
  Bytes certificate;
  friend bool operator==(const AttachHome&, const AttachHome&) = default;
};

/// By a client, to "relay": joins its session and the home's by a tunnel, a byte pipe that the
/// link carries in frames. Refused: `ticket_invalid`, `home_offline`, `limit_reached`.
struct OpenTunnel {
  static constexpr MessageKind kind{201};
  NodeId home;
  /// Chosen by the client: higher than any before in its session with the super-peer. Else it is
  /// refused as `value_invalid`.
  std::uint64_t tunnel = 0;
  Bytes ticket;
  friend bool operator==(const OpenTunnel&, const OpenTunnel&) = default;
};

/// By a super-peer, to "home": a client wants a session. `tunnel` is new in this session.
struct OfferTunnel {
  static constexpr MessageKind kind{202};
  std::uint64_t tunnel = 0;
  NodeId client;
  friend bool operator==(const OfferTunnel&, const OfferTunnel&) = default;
};

/// By a super-peer, to "home": connect to my data port and name `pair`; `sealed_request` is the
/// client's `home::SealedRequest`.
struct OrderDial {
  static constexpr MessageKind kind{203};
  std::uint64_t pair = 0;
  NodeId client;
  Bytes sealed_request;
  friend bool operator==(const OrderDial&, const OrderDial&) = default;
};

/// By a client, to "relay", before its ticket ends: streams and tunnels go on.
struct PresentTicket {
  static constexpr MessageKind kind{204};
  NodeId home;
  Bytes ticket;
  bool was_slow = false;  ///< A stream that was too slow here keeps up at another super-peer.
  friend bool operator==(const PresentTicket&, const PresentTicket&) = default;
};

/// By a super-peer that drains, to "home" and "client": go on elsewhere. A home attaches to others
/// first and then leaves; a client begins nothing new here where another one will do. Said again
/// while they stay. To a home's "browsers", it asks to wind down one connection, whose edge drains.
struct LeaveRelay {
  static constexpr MessageKind kind{207};
  std::uint64_t pair = 0;  ///< Of that connection.
  friend bool operator==(const LeaveRelay&, const LeaveRelay&) = default;
};

// ---- the one frame of a data connection, inside its NNpsk0 channel ----

/// Why a client opens a stream. It decides only how the event dump counts it. A receiver keeps a
/// number that it does not know.
enum class StreamPurpose : std::uint8_t {
  play = 0,    ///< Media from its beginning.
  resume = 1,  ///< The rest of a stream that broke.
  seek = 2,    ///< Media from a later offset or time.
  extra = 3,   ///< A cover, a thumbnail or subtitles.
};

/// Client to super-peer.
struct OpenStream {
  static constexpr MessageKind kind{205};
  NodeId home;
  Bytes ticket;
  Bytes sealed_request;
  /// Set by an edge, in place of ticket and request: the IP address of the browser it passes on.
  std::string browser = {};
  bool is_acme = false;  ///< That browser is a certificate authority that validates the home.
  StreamPurpose purpose = StreamPurpose::play;
  friend bool operator==(const OpenStream&, const OpenStream&) = default;
};

/// Home to super-peer: the answer to `OrderDial`. What follows on the connection is the stream.
struct AcceptStream {
  static constexpr MessageKind kind{206};
  std::uint64_t pair = 0;
  friend bool operator==(const AcceptStream&, const AcceptStream&) = default;
};

}  // namespace hearth::relay
