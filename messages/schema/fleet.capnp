@0xd3a6c1f48b57e290;
# How servers join by token, and report to directories: docs/dev/formats/fleet.md and roster.md.

using Codec = import "codec.capnp";
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("hearth::wire");
$Codec.namespace("fleet");
$Codec.include("fleet/fleet_messages.hpp");
$Codec.include("fleet/roster_messages.hpp");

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

struct KnownEdge {
  edge @0 :Data $Codec.id("NodeId");
  issuer @1 :Data $Codec.id("NodeId");
  domain @2 :Text $Codec.max("edge::domain_bytes_max") $Codec.member("service.domain");
  port @3 :UInt16 $Codec.member("service.port");
  notedAt @4 :UInt64;  # Seconds since 1970.
  renewsItself @5 :Bool;
  isForgotten @6 :Bool;
}

struct KnownEdges $Codec.record {
  edges @0 :List(KnownEdge) $Codec.max("fleet::known_edges_max");
}

struct ReportServer $Codec.message {
  diskProblem @0 :Text $Codec.max("fleet::disk_problem_bytes_max");
  hasJoinToken @1 :Bool;
  region @2 :Text $Codec.max("limits::region_bytes_max") $Codec.member("load.region");
  homes @3 :UInt32 $Codec.member("load.homes");
  streams @4 :UInt32 $Codec.member("load.streams");
  isDraining @5 :Bool $Codec.member("load.is_draining");
  isLeaving @6 :Bool $Codec.member("load.is_leaving");
  failsUsers @7 :Bool $Codec.member("load.fails_users");
  release @8 :Text $Codec.max("fleet::server_label_bytes_max") $Codec.member("load.release");
  host @9 :Text $Codec.max("fleet::server_label_bytes_max") $Codec.member("load.host");
  exports @10 :Bool $Codec.member("load.exports");
  keepsRestarting @11 :Bool $Codec.member("load.keeps_restarting");
}

struct ServerReported $Codec.message {
  permit @0 :Data $Codec.max("limits::ticket_bytes_max");
  known @1 :KnownEdges;
  obsolete2 @2 :UInt32;
  term @3 :UInt64;
}
