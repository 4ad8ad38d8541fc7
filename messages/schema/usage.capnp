@0xa9746c6dc45656a9;
# What streams through super-peers come to, and what accounts may use of it.

using Codec = import "codec.capnp";
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("hearth::wire");
$Codec.namespace("directory");
$Codec.include("directory/usage_messages.hpp");
$Codec.include("seal/node_list.hpp");

struct UsageBill {
  # Of one super-peer; also a row and a log record there.
  account @0 :Data $Codec.id("AccountId");
  month @1 :UInt32;  # Since the beginning of the year 0, UTC.
  number @2 :UInt64;  # Grows from bill to bill of a super-peer.
  toClients @3 :UInt64 $Codec.member("bytes.to_clients");  # Bytes, since the bill was begun.
  toHomes @4 :UInt64 $Codec.member("bytes.to_homes");  # Likewise.
}

struct ReportUsage $Codec.message {
  bill @0 :UsageBill;
  mayWait @1 :Bool;  # The group need not count it now.
}

enum QuotaOrder {
  show @0;
  set @1;
  reset @2;  # To the cluster's own.
  suspend @3;
  unsuspend @4;
}

struct ChangeAuthor {
  user @0 :Text $Codec.max("directory::user_bytes_max");
  reason @1 :Text $Codec.max("directory::reason_bytes_max");
}

struct AccountQuota $Codec.message {
  name @0 :Text $Codec.max("limits::name_bytes_max");  # Of the account. Empty: the asker's own.
  order @1 :QuotaOrder;
  bytes @2 :UInt64;  # A month; with `set` alone. 0: no limit.
  author @3 :ChangeAuthor $Codec.omitEmpty;
}

struct UsageShown $Codec.message {
  month @0 :UInt32;  # As in UsageBill.
  toClients @1 :UInt64 $Codec.member("used.to_clients");  # Bytes, of this month.
  toHomes @2 :UInt64 $Codec.member("used.to_homes");
  quota @3 :UInt64;  # Bytes a month; 0: no limit.
  monthBefore @4 :UInt32;  # The last one before in which something was used. 0: none is kept.
  toClientsBefore @5 :UInt64 $Codec.member("used_before.to_clients");  # Of that month.
  toHomesBefore @6 :UInt64 $Codec.member("used_before.to_homes");
  suspended @7 :Bool $Codec.member("is_suspended");
}

# ---- a row of an account's group, and its log record ----

struct CountedBill {
  superPeer @0 :Data $Codec.id("NodeId");
  number @1 :UInt64;  # Of its newest bill.
  toClients @2 :UInt64 $Codec.member("bytes.to_clients");  # Bytes of that bill which are counted.
  toHomes @3 :UInt64 $Codec.member("bytes.to_homes");
  earlierToClients @4 :UInt64 $Codec.member("earlier.to_clients");  # Of its earlier bills.
  earlierToHomes @5 :UInt64 $Codec.member("earlier.to_homes");
  region @6 :Text $Codec.max("limits::region_bytes_max") $Codec.omitEmpty;  # Absent: not known.
}

struct MonthUsage {
  month @0 :UInt32;  # As in UsageBill.
  toClients @1 :UInt64 $Codec.member("bytes.to_clients");  # Bytes of all bills there were.
  toHomes @2 :UInt64 $Codec.member("bytes.to_homes");
  bills @3 :List(CountedBill) $Codec.max("limits::nodes_max");  # One a super-peer.
}

struct AccountUsage $Codec.record $Codec.handWritten {
  account @0 :Data;             # AccountId, 32 bytes.
  months @1 :List(MonthUsage);  # In their order, at most `usage_months_max`.
  hasQuota @2 :Bool;            # Absent: the cluster's own.
  quota @3 :UInt64;             # Bytes a month; 0: no limit.
}
