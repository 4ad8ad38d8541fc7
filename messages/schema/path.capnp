@0xd3a95c1e7b60f482;
# Where a home accepts direct connections: docs/dev/formats/direct_path.md.

using Codec = import "codec.capnp";
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("hearth::wire");
$Codec.namespace("home");
$Codec.include("home/path_messages.hpp");

struct DirectAddress $Codec.handWritten {
  kind @0 :UInt8;  # PathKind.
  host @1 :Text;   # An IP address.
  port @2 :UInt16;
}

struct ShowAddresses $Codec.message {
}

struct AddressesShown $Codec.message {
  addresses @0 :List(DirectAddress) $Codec.max("home::direct_addresses_max");
  lan @1 :UInt8 $Codec.type("home::PathObstacle");
  ipv6 @2 :UInt8 $Codec.type("home::PathObstacle");
  mapped @3 :UInt8 $Codec.type("home::PathObstacle");
}
