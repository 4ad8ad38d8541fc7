@0xf24c61cea1ff5290;
# Accounts that an operator has cut off: docs/dev/formats/groups.md.

using Codec = import "codec.capnp";
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("hearth::wire");
$Codec.namespace("directory");
$Codec.include("directory/suspension_messages.hpp");

struct ListSuspended $Codec.message $Codec.handWritten {
  after @0 :Data;  # `next` of the page before. Absent: the first page.
  padding @1 :Data;  # Ignored. A super-peer times it to test its own line.
}

struct SuspendedListed $Codec.message {
  accounts @0 :List(Data) $Codec.id("AccountId") $Codec.max("directory::suspended_page_ids_max");
  devices @1 :List(Data) $Codec.id("NodeId") $Codec.max("directory::suspended_page_ids_max");
  next @2 :Data $Codec.id("AccountId") $Codec.omitEmpty;  # Absent: this is the last page.
}

struct AccountSuspension $Codec.record {
  # A row of the account's group.
  account @0 :Data $Codec.id("AccountId");
  suspended @1 :Bool $Codec.member("is_suspended");
  sinceMs @2 :Int64;  # Unix time, UTC, milliseconds. 0: not known.
}
