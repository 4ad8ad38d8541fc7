@0xc4e97a2b61d8f353;
# What operators ask about accounts, and the history of their changes: docs/dev/formats/support.md.

using Codec = import "codec.capnp";
using Cxx = import "/capnp/c++.capnp";
using Directory = import "directory.capnp";
using Page = import "account_page.capnp";
using Usage = import "usage.capnp";
$Cxx.namespace("hearth::wire");
$Codec.namespace("directory");
$Codec.include("directory/support_messages.hpp");

struct OperatorChange $Codec.record {
  # Also a row of a group, and a file in a directory's folder `history`.
  id @0 :Data $Codec.id("directory::ChangeId") $Codec.omitEmpty;
  atMs @1 :Int64;
  action @2 :Text $Codec.max("directory::action_bytes_max");
  subject @3 :Text $Codec.max("directory::subject_bytes_max");
  account @4 :Data $Codec.id("AccountId") $Codec.omitEmpty;
  author @5 :Usage.ChangeAuthor;
  server @6 :Text $Codec.max("directory::server_bytes_max");
  root @7 :Data $Codec.id("SigningKey") $Codec.omitEmpty;
}

struct RecordChange $Codec.message {
  change @0 :OperatorChange;
}

struct EraseAccount $Codec.message {
  account @0 :Data $Codec.id("AccountId");
  record @1 :Directory.SignedEvent;
  author @2 :Usage.ChangeAuthor;
}

enum SubscriberState {
  active @0;
  suspended @1;
  deleted @2;
  erased @3;
}

struct RegionUsage {
  month @0 :UInt32;
  region @1 :Text $Codec.max("limits::region_bytes_max");
  toClients @2 :UInt64 $Codec.member("bytes.to_clients");
  toHomes @3 :UInt64 $Codec.member("bytes.to_homes");
}

struct Subscriber {
  account @0 :Data $Codec.id("AccountId");
  name @1 :Text $Codec.max("limits::name_bytes_max");
  state @2 :SubscriberState;
  suspendedMs @3 :Int64;
  quota @4 :UInt64;
  isUsedUp @5 :Bool;
  usage @6 :List(RegionUsage) $Codec.max("directory::region_usages_max");
}

struct SubscriberHome {
  id @0 :Data $Codec.id("NodeId");
  name @1 :Text $Codec.max("limits::name_bytes_max");
  superPeers @2 :List(Data) $Codec.id("NodeId") $Codec.max("limits::super_peers_per_home_max");
  release @3 :UInt32;
  takesName @4 :Bool;
}

struct FindSubscriber {
  name @0 :Text $Codec.max("limits::name_bytes_max");
  account @1 :Data $Codec.id("AccountId") $Codec.omitEmpty;
  label @2 :Data $Codec.id("edge::HomeLabel") $Codec.omitEmpty;
  bucket @3 :UInt16;
}

struct SubscriberShown {
  subscriber @0 :Subscriber $Codec.optional;
  bucket @1 :UInt16;
  labelled @2 :Data $Codec.id("NodeId") $Codec.omitEmpty;
  homes @3 :List(SubscriberHome) $Codec.max("directory::homes_shown_max");
  devices @4 :UInt32;
  shares @5 :UInt32;
  changes @6 :List(OperatorChange) $Codec.max("directory::changes_shown_max");
  isPresencePartial @7 :Bool;
}

struct ListSubscribers {
  bucket @0 :UInt16;
  after @1 :Data $Codec.id("AccountId") $Codec.omitEmpty;
}

struct SubscribersListed {
  subscribers @0 :List(Subscriber) $Codec.max("directory::support_page_max");
  next @1 :ListSubscribers $Codec.optional;
}

struct ListChanges {
  part @0 :UInt32;
  after @1 :UInt64;
}

struct ListedChange {
  change @0 :OperatorChange;
  name @1 :Text $Codec.max("limits::name_bytes_max");
}

struct ChangesListed {
  changes @0 :List(ListedChange) $Codec.max("directory::support_page_max");
  next @1 :ListChanges $Codec.optional;
}

struct ExportAccount {
  account @0 :Data $Codec.id("AccountId");
}

struct AccountExported {
  page @0 :Page.AccountShown;
  homes @1 :Directory.HomesListed;
}

struct SupportQuestion {
  union {
    findSubscriber @0 :FindSubscriber;
    listSubscribers @1 :ListSubscribers;
    listChanges @2 :ListChanges;
    exportAccount @3 :ExportAccount;
    fetchChain @4 :Directory.FetchChain;
  }
}

struct SupportAnswer {
  union {
    subscriberShown @0 :SubscriberShown;
    subscribersListed @1 :SubscribersListed;
    changesListed @2 :ChangesListed;
    accountExported @3 :AccountExported;
    chainPage @4 :Directory.ChainPage;
  }
}

struct AskSupport $Codec.message {
  question @0 :SupportQuestion;
}

struct SupportAnswered $Codec.message {
  answer @0 :SupportAnswer;
  isStale @1 :Bool;
}
