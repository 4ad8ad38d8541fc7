@0x9971cf6adfed284b;
# What is said to and by a super-peer, and the events of its own.

using Codec = import "codec.capnp";
using Cxx = import "/capnp/c++.capnp";
using Usage = import "usage.capnp";
$Cxx.namespace("hearth::wire");
$Codec.namespace("relay");
$Codec.include("edge/edge_messages.hpp");
$Codec.include("relay/relay_events.hpp");
$Codec.include("relay/relay_messages.hpp");

struct AttachHome $Codec.message {
  certificate @0 :Data $Codec.max("limits::ticket_bytes_max");
      # Signed by a directory: docs/dev/formats/ticket.md. Opaque here.
}

struct OpenTunnel $Codec.message {
  home @0 :Data $Codec.id("NodeId");
  tunnel @1 :UInt64;  # Number of the tunnel, new in the client's session.
  ticket @2 :Data $Codec.max("limits::ticket_bytes_max");
      # Signed: docs/dev/formats/ticket.md. Opaque here.
}

struct OfferTunnel $Codec.message {
  tunnel @0 :UInt64;  # Number of the tunnel, new in the home's session.
  client @1 :Data $Codec.id("NodeId");
}

struct OrderDial $Codec.message {
  pair @0 :UInt64;  # Names the waiting data connection.
  client @1 :Data $Codec.id("NodeId");
  sealedRequest @2 :Data $Codec.max("limits::sealed_request_bytes_max");
      # For the home alone: docs/dev/formats/stream.md. Opaque here.
}

struct PresentTicket $Codec.message {
  home @0 :Data $Codec.id("NodeId");
  ticket @1 :Data $Codec.max("limits::ticket_bytes_max");
      # Signed: docs/dev/formats/ticket.md. Opaque here.
  wasSlow @2 :Bool;  # A stream that was too slow here keeps up at another super-peer.
}

struct LeaveRelay $Codec.message {
  pair @0 :UInt64;  # Only to "browsers".
}

# ---- the one frame of a data connection ----

struct OpenStream $Codec.message {
  home @0 :Data $Codec.id("NodeId");
  ticket @1 :Data $Codec.max("limits::ticket_bytes_max");
      # Signed: docs/dev/formats/ticket.md. Opaque here.
  sealedRequest @2 :Data $Codec.max("limits::sealed_request_bytes_max");
      # For the home alone: docs/dev/formats/stream.md. Opaque here.
  browser @3 :Text $Codec.max("edge::address_bytes_max") $Codec.omitEmpty;
      # Of an edge, in place of those two: the IP address of its browser.
  isAcme @4 :Bool;  # The browser offers the ALPN protocol acme-tls/1.
  purpose @5 :UInt8 $Codec.type("relay::StreamPurpose");
      # For the event dump: 0 play, 1 resume, 2 seek, 3 picture or subtitle.
}

struct AcceptStream $Codec.message {
  pair @0 :UInt64;  # As in OrderDial.
}

# ---- events of the super-peer's own stream ----

struct EpochBegun {
  epoch @0 :UInt64;   # Of the process; rises with every start.
  draining @1 :Bool;  # It takes no homes. Absent: it does.
}

struct RelayEvent $Codec.record {
  # One log record of that stream.
  union {
    usageBill @0 :Usage.UsageBill;
    epochBegun @1 :EpochBegun;
  }
}
