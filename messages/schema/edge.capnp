@0xf0b977d708691c39;
# How a browser's TLS connection finds its home: docs/dev/formats/edge.md.

using Codec = import "codec.capnp";
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("hearth::wire");
$Codec.namespace("edge");
$Codec.include("edge/edge_messages.hpp");

struct IntroduceEdge $Codec.message {
  permit @0 :Data $Codec.max("limits::ticket_bytes_max");  # Signed by a listed node. Opaque here.
  isLeaving @1 :Bool;
  trouble @2 :UInt8 $Codec.type("edge::Trouble");
      # 0 untold, 1 none, 2 crowded, 3 late, 4 no directory, 5 few super-peers.
  findsLate @3 :Bool;
  missedPercent @4 :UInt8;
  callsPerS @5 :UInt32;
  padding @6 :Data $Codec.max("edge::padding_bytes_max") $Codec.omitEmpty;
}

struct ListTroubles $Codec.message {}

struct TroubledEdge {
  edge @0 :Data $Codec.id("NodeId");
  issuer @1 :Data $Codec.id("NodeId");
  trouble @2 :UInt8 $Codec.type("edge::Trouble");
  isLasting @3 :Bool;
  isOutdone @4 :Bool;
}

struct TroublesListed $Codec.message {
  edges @0 :List(TroubledEdge) $Codec.max("edge::troubles_max");
  isLate @1 :Bool;
}

struct LocateHome $Codec.message {
  label @0 :Data $Codec.id("edge::HomeLabel");  # The first 16 bytes of a NodeId.
  name @1 :Text $Codec.max("limits::name_bytes_max") $Codec.omitEmpty;
      # Of an account. If it is set, the label is zero.
}

struct HomeLocated $Codec.message {
  home @0 :Data $Codec.id("NodeId");
  superPeers @1 :List(Data) $Codec.id("NodeId") $Codec.max("limits::super_peers_per_home_max");
}

struct DescribeEdge $Codec.message {
  takesName @0 :Bool;
  orderOutcome @1 :UInt8 $Codec.type("edge::CertificateOrder::Outcome")
      $Codec.member("order.outcome");
      # Of a certificate: 0 none, 1 first, 2 renewed, 3 rate-limited, 4 failed, 5 expiring.
  orderAuthority @2 :UInt8 $Codec.member("order.authority");
      # Its place in the policy, from 1, or 0.
}

struct Authority $Codec.handWritten {
  directory @0 :Text;  # The https URL of an ACME directory.
  eabKid @1 :Text;
  eabKey @2 :Text;
}

struct EdgeDescribed $Codec.message $Codec.handWritten {
  domain @0 :Text;  # Empty: the service has no edge.
  port @1 :UInt16;
  authorities @2 :List(Authority);  # In order of preference.
  renewBefore @3 :UInt32;           # Seconds since 1970; 0: no early renewal.
  renewWithinMinutes @4 :UInt16;
  isUnconfirmed @5 :Bool;  # The directory hears no majority of the others.
}

struct OrderBrowserDial $Codec.message $Codec.handWritten {
  pair @0 :UInt64;   # Names the waiting data connection.
  browser @1 :Text;  # An IP address.
  isAcme @2 :Bool;   # The browser offers the ALPN protocol acme-tls/1.
}

struct VouchForPair $Codec.message {
  pair @0 :UInt64;
}
