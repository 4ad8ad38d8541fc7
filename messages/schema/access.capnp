@0xd3a1f6c47b82e905;
# Logins, share links and app passwords. messages/home/access_messages.hpp describes each field.

using Codec = import "codec.capnp";
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("hearth::wire");
$Codec.namespace("home");
$Codec.include("home/access_wire.hpp");

enum GrantKind {
  login @0;
  link @1;
  appPassword @2;
  invitation @3;
  request @4;
  person @5;
  screen @6;
}

enum PlaceRule {
  unstated @0;
  shown @1;
  hidden @2;
  hiddenSinceUpgrade @3;
}

struct ContentMark {
  fingerprint @0 :UInt64;
  sound @1 :UInt32;
  proof @2 :UInt32;
}

struct Work {
  name @0 :UInt64;
  season @1 :UInt64;
  tvdb @2 :UInt32 $Codec.member("ids.tvdb");
  tmdb @3 :UInt32 $Codec.member("ids.tmdb");
  imdb @4 :UInt32 $Codec.member("ids.imdb");
  first @5 :UInt32;
  last @6 :UInt32;
  label @7 :UInt32;
  cut @8 :UInt32;
  part @9 :UInt32;
  ownFolder @10 :UInt64;
  place @11 :UInt64;
  lengthMs @12 :UInt64;
}

struct GivenFile {
  sound @0 :UInt32;
  fingerprint @1 :UInt64;
  item @2 :UInt32;
  successorKey @3 :UInt64;
  lengthMs @4 :UInt32;
  isSpare @5 :Bool;
  proof @6 :UInt32;
}

struct LinkReach {
  isKnown @0 :Bool;
  folders @1 :List(Data) $Codec.id("ItemId") $Codec.max("home::link_folders_max") $Codec.omitEmpty;
  work @2 :Work $Codec.omitEmpty;
  personalRevision @3 :UInt64;
  filesRevision @4 :UInt64;
  isApproved @5 :Bool;
  isSeries @6 :Bool;
  hasFiles @7 :Bool;
  hasEarlierHeirs @8 :Bool;
  files @9 :List(GivenFile) $Codec.max("home::link_files_max") $Codec.omitEmpty;
  rivals @10 :List(ContentMark) $Codec.max("home::link_files_max") $Codec.omitEmpty;
  moreFolders @11 :List(Data) $Codec.id("ItemId") $Codec.max("home::link_files_max")
      $Codec.omitEmpty;
}

struct LinkDoubts {
  withheldCount @0 :UInt32;
  withheld @1 :List(Data) $Codec.id("ItemId") $Codec.max("home::withheld_examples_max");
  isUntraced @2 :Bool;
  moreWithheld @3 :List(Data) $Codec.id("ItemId") $Codec.max("home::more_withheld_max")
      $Codec.omitEmpty;
  digest @4 :UInt32;
}

struct Grant {
  id @0 :Data $Codec.idOrEmpty("home::GrantId");
  kind @1 :GrantKind;
  account @2 :Data $Codec.idOrEmpty("AccountId");
  device @3 :Data $Codec.idOrEmpty("NodeId");
  name @4 :Text $Codec.max("limits::name_bytes_max");
  item @5 :Data $Codec.idOrEmpty("ItemId");
  extension @6 :Text $Codec.max("limits::name_bytes_max");
  createdAtMs @7 :Int64;
  expiresAtMs @8 :Int64;
  usedAtMs @9 :Int64;
  secret @10 :Text $Codec.max("limits::password_bytes_max");
  isLanOnly @11 :Bool;
  person @12 :Text $Codec.max("limits::name_bytes_max");
  folders @13 :List(Data) $Codec.id("ItemId") $Codec.max("home::person_folders_max");
  creators @14 :List(Data) $Codec.id("home::GrantId") $Codec.max("home::shown_grants_max");
  contents @15 :List(ContentMark) $Codec.max("home::link_contents_max") $Codec.omitEmpty;
  lost @16 :List(Data) $Codec.id("ItemId") $Codec.max("home::person_folders_max") $Codec.omitEmpty;
  hasAllParts @17 :Bool;
  reach @18 :LinkReach $Codec.omitEmpty;
  doubts @19 :LinkDoubts $Codec.omitEmpty;
  hidesOriginals @20 :Bool;
  place @21 :PlaceRule;
}

enum AccessAction {
  list @0;
  create @1;
  revoke @2;
  verify @3;
  check @4;
  redeem @5;
  request @6;
  approve @7;
  collect @8;
  amend @9;
  erase @10;
  confirm @11;
  share @12;
}

struct ManageAccess $Codec.message {
  action @0 :AccessAction;
  grantKind @1 :GrantKind;
  grant @2 :Data $Codec.idOrEmpty("home::GrantId");
  name @3 :Text $Codec.max("limits::name_bytes_max");
  item @4 :Data $Codec.idOrEmpty("ItemId");
  lifetimeS @5 :UInt32;
  secret @6 :Text $Codec.max("limits::password_bytes_max");
  salt @7 :Text $Codec.max("limits::password_bytes_max");
  code @8 :Text $Codec.max("limits::pairing_code_size");
  source @9 :Text $Codec.max("limits::source_bytes_max");
  nonce @10 :Data $Codec.idOrEmpty("home::ChangeId");
  person @11 :Text $Codec.max("limits::name_bytes_max");
  folders @12 :List(Data) $Codec.id("ItemId") $Codec.max("home::person_folders_max");
  withCreated @13 :Bool;
  digest @14 :UInt32;
  obsolete15 @15 :Bool;
  place @16 :PlaceRule;
}

struct AccessShown $Codec.message {
  grants @0 :List(Grant) $Codec.max("home::shown_grants_max");
  publicUrl @1 :Text $Codec.max("limits::path_bytes_max");
}

struct AccessChanged $Codec.record $Codec.handWritten {
  put @0 :List(Grant);
  removed @1 :List(Data);
  # Persons and their grants. A reader that knows no persons would take them for the owner.
  putOfPersons @2 :List(Grant);
  # The household's TVs. A reader that does not know their kind would refuse the record.
  putOfScreens @3 :List(Grant);
}
