@0xf24c61cea1ff5290;
# Accounts that an operator has cut off: docs/dev/formats/groups.md.

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("hearth::wire");

struct ListSuspended {
  after @0 :Data;  # `next` of the page before. Absent: the first page.
  padding @1 :Data;  # Ignored. A super-peer times it to test its own line.
}

struct SuspendedListed {
  accounts @0 :List(Data);  # AccountIds, 32 bytes each; at most `suspended_page_ids_max`.
  devices @1 :List(Data);   # NodeIds, likewise.
  next @2 :Data;            # AccountId. Absent: this is the last page.
}

struct AccountSuspension {
  # A row of the account's group.
  account @0 :Data;  # AccountId, 32 bytes.
  suspended @1 :Bool;
}
