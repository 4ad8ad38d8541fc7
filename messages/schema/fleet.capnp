@0xd3a6c1f48b57e290;
# How super-peers and edges join by token: docs/dev/formats/fleet.md.

using Codec = import "codec.capnp";
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("hearth::wire");
$Codec.namespace("fleet");
$Codec.include("fleet/fleet_messages.hpp");

enum FleetAction $Codec.type("fleet::Action") {
  addSuperPeer @0;
  removeSuperPeer @1;
  permitEdge @2;
}

struct FleetEndpoint $Codec.type("seal::Endpoint") {
  host @0 :Text $Codec.max("limits::host_bytes_max");
  port @1 :UInt16;
}

struct ChangeFleet $Codec.message {
  action @0 :FleetAction;
  signing @1 :Data $Codec.id("SigningKey") $Codec.member("keys.signing");
      # The member's Ed25519 key.
  exchange @2 :Data $Codec.id("ExchangeKey") $Codec.member("keys.exchange");  # Its X25519 key.
  keyProof @3 :Data $Codec.id("Signature");  # 64 bytes.
  tokenProof @4 :Data $Codec.id("seal::Mac");  # 32 bytes.
  region @5 :Text $Codec.max("limits::region_bytes_max");
  control @6 :List(FleetEndpoint) $Codec.max("limits::endpoints_per_node_max");
  data @7 :List(FleetEndpoint) $Codec.max("limits::endpoints_per_node_max");
  domain @8 :Text $Codec.max("edge::domain_bytes_max") $Codec.member("service.domain");
  port @9 :UInt16 $Codec.member("service.port");
}

struct FleetChanged $Codec.message {
  signedList @0 :Data $Codec.max("limits::envelope_bytes_max");
  permit @1 :Data $Codec.max("limits::ticket_bytes_max");  # Empty, except for an edge.
}
