@0xf0b977d708691c39;
# How a browser's TLS connection finds its home: docs/dev/formats/edge.md.

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("hearth::wire");

struct IntroduceEdge {
  permit @0 :Data;  # Signed by a listed node. Opaque here.
}

struct LocateHome {
  label @0 :Data;  # The first 16 bytes of a NodeId.
  name @1 :Text;   # Of an account. If it is set, the label is zero.
}

struct HomeLocated {
  home @0 :Data;              # NodeId, 32 bytes.
  superPeers @1 :List(Data);  # NodeIds.
}

struct DescribeEdge {
  takesName @0 :Bool;
  orderOutcome @1 :UInt8;    # Of a certificate: 0 none, 1 first, 2 renewed, 3 rate-limited.
  orderAuthority @2 :UInt8;  # Its place in the policy, from 1, or 0.
}

struct Authority {
  directory @0 :Text;  # The https URL of an ACME directory.
  eabKid @1 :Text;
  eabKey @2 :Text;
}

struct EdgeDescribed {
  domain @0 :Text;  # Empty: the service has no edge.
  port @1 :UInt16;
  authorities @2 :List(Authority);  # In order of preference.
  renewBefore @3 :UInt32;           # Seconds since 1970; 0: no early renewal.
  renewWithinMinutes @4 :UInt16;
}

struct OrderBrowserDial {
  pair @0 :UInt64;   # Names the waiting data connection.
  browser @1 :Text;  # An IP address.
  isAcme @2 :Bool;   # The browser offers the ALPN protocol acme-tls/1.
}

struct VouchForPair {
  pair @0 :UInt64;
}
