@0xd3a6c1f48b57e290;
# How super-peers and edges join by token: docs/dev/formats/fleet.md.

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("hearth::wire");

enum FleetAction {
  addSuperPeer @0;
  removeSuperPeer @1;
  permitEdge @2;
}

struct FleetEndpoint {
  host @0 :Text;
  port @1 :UInt16;
}

struct ChangeFleet {
  action @0 :FleetAction;
  signing @1 :Data;     # The member's Ed25519 key.
  exchange @2 :Data;    # Its X25519 key.
  keyProof @3 :Data;    # 64 bytes.
  tokenProof @4 :Data;  # 32 bytes.
  region @5 :Text;
  control @6 :List(FleetEndpoint);
  data @7 :List(FleetEndpoint);
  domain @8 :Text;
  port @9 :UInt16;
}

struct FleetChanged {
  signedList @0 :Data;
  permit @1 :Data;  # Empty, except for an edge.
}
