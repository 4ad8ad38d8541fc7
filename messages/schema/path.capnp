@0xd3a95c1e7b60f482;
# Where a home accepts direct connections: docs/dev/formats/direct_path.md.

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("hearth::wire");

struct DirectAddress {
  kind @0 :UInt8;  # PathKind.
  host @1 :Text;   # An IP address.
  port @2 :UInt16;
}

struct ShowAddresses {
}

struct AddressesShown {
  addresses @0 :List(DirectAddress);
  lan @1 :UInt8;  # PathObstacle, as are the next two.
  ipv6 @2 :UInt8;
  mapped @3 :UInt8;
}
