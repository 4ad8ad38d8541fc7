@0xc73e3137b869dd77;
# What a client session remembers.

using Codec = import "codec.capnp";
using Cxx = import "/capnp/c++.capnp";
using Directory = import "directory.capnp";
$Cxx.namespace("hearth::wire");
$Codec.namespace("client");
$Codec.include("client/client_messages.hpp");

struct HomeRemembered {
  keys @0 :Directory.PublicKeys;
  name @1 :Text $Codec.max("limits::name_bytes_max");      # Empty until its first session.
  owner @2 :Data $Codec.id("AccountId") $Codec.omitEmpty;  # Absent: the client's account.
  ownerName @3 :Text $Codec.max("limits::name_bytes_max") $Codec.omitEmpty;
}

struct HomeForgotten {
  home @0 :Data $Codec.id("NodeId");
}

struct ClientEvent $Codec.record {
  # One log record of the stream of known homes.
  union {
    homeRemembered @0 :HomeRemembered;
    homeForgotten @1 :HomeForgotten;
    chainExtended @2 :Directory.ChainExtended;
    accountFollowed @3 :Directory.AccountFollowed;  # Of an account that shares with this one.
    accountForgotten @4 :Directory.AccountForgotten;
  }
}
