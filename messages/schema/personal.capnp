@0xc48e6b2f91a7d353;
# What a home keeps for each account. The headers in messages/home describe each field.

using Codec = import "codec.capnp";
using Cxx = import "/capnp/c++.capnp";
using Home = import "home.capnp";
using Library = import "library.capnp";
$Cxx.namespace("hearth::wire");
$Codec.namespace("home");
$Codec.include("home/personal_wire.hpp");

enum PersonalAction {
  favourite @0;
  unfavourite @1;
  countPlay @2;
  setPosition @3;
  createPlaylist @4;
  renamePlaylist @5;
  replacePlaylist @6;
  extendPlaylist @7;
  deletePlaylist @8;
  setQueue @9;
  importMarks @10;
  importPlaylist @11;
  importQueue @12;
  setRating @13;
  setWatched @14;
  setUnwatched @15;
  setLanguages @16;
  importWatched @17;
  hideSeries @18;
  unhideSeries @19;
  undo @20;
  forgetHistory @21;
  clearHistory @22;
}

struct PlaylistEdit {
  comment @0 :Text $Codec.max("home::playlist_comment_bytes_max") $Codec.optional;
  rules @1 :Text $Codec.max("home::playlist_rules_bytes_max") $Codec.optional;
  setsSharing @2 :Bool;
  isShared @3 :Bool;
}

struct ChangePersonal $Codec.message {
  action @0 :PersonalAction;
  item @1 :Data $Codec.idOrEmpty("ItemId");
  name @2 :Text $Codec.max("limits::name_bytes_max");
  items @3 :List(Data) $Codec.id("ItemId") $Codec.max("home::playlist_items_max");
  index @4 :UInt32;
  positionMs @5 :UInt64;
  id @6 :Data $Codec.idOrEmpty("home::ChangeId");
  keepsPosition @7 :Bool;
  withMissing @8 :Bool;
  imported @9 :List(Home.Item) $Codec.max("home::imported_items_max");
  offset @10 :UInt32;
  atMs @11 :Int64;
  languages @12 :Library.Languages $Codec.omitEmpty;
  edit @13 :PlaylistEdit $Codec.omitEmpty;
  person @14 :Text $Codec.max("limits::name_bytes_max") $Codec.omitEmpty;
  isPreview @15 :Bool;
  revision @16 :UInt32;
  list @17 :Data $Codec.id("ItemId") $Codec.omitEmpty;
  undone @18 :Data $Codec.id("home::ChangeId") $Codec.omitEmpty;
  forgotten @19 :List(Data) $Codec.id("home::ChangeId") $Codec.max("home::history_steps_max")
    $Codec.omitEmpty;
}

struct Relink {
  from @0 :Data $Codec.id("ItemId");
  to @1 :Data $Codec.id("ItemId");
  kind @2 :UInt8 $Codec.type("home::RelinkKind");
}

struct Heir {
  id @0 :Data $Codec.id("ItemId");
  startMs @1 :Int64;
  cutAtMs @2 :UInt64;
  goesOn @3 :Bool;
  isMerged @4 :Bool;
  ownMarks @5 :Library.PersonalMarks $Codec.omitEmpty;
  favouredAtMs @6 :Int64;
}

struct Succession {
  former @0 :Data $Codec.idOrEmpty("ItemId");
  lengthMs @1 :UInt64;
  heirs @2 :List(Heir) $Codec.max("home::playlist_items_max");
  isBook @3 :Bool;
  addsPlays @4 :Bool;
  isGuess @5 :Bool;
  isOnOtherAlbum @6 :Bool;
  marks @7 :Library.PersonalMarks $Codec.omitEmpty;
  revision @8 :UInt64;
}

struct EntryOrigin {
  former @0 :Data $Codec.idOrEmpty("ItemId");
  guessedAt @1 :UInt64;
}

struct ChangeStamp {
  aspect @0 :UInt8 $Codec.type("home::MarkAspect");
  subject @1 :Data $Codec.idOrEmpty("ItemId");
  atMs @2 :Int64;
  change @3 :Data $Codec.idOrEmpty("home::ChangeId");
}

struct PersonalChanged $Codec.record $Codec.type("home::PersonalRecord") {
  account @0 :Data $Codec.idOrEmpty("AccountId");
  atMs @1 :Int64;
  change @2 :ChangePersonal;
  imported @3 :List(MarkedItem) $Codec.max("home::imported_items_max");
  relinks @4 :List(Relink) $Codec.max("home::relinks_max");
  replaced @5 :List(MarkedItem) $Codec.max("home::playlist_items_max");
  setsLanguages @6 :Bool;
  erases @7 :Bool;
  followed @8 :Playlist $Codec.omitEmpty;
  stamps @9 :List(ChangeStamp) $Codec.max("home::change_stamps_max") $Codec.omitEmpty;
  succession @10 :Succession $Codec.omitEmpty;
  noted @11 :HistoryEntry $Codec.omitEmpty;
}

struct HistoryEntry {
  step @0 :Library.HistoryStep;
  marks @1 :List(MarkedItem) $Codec.max("home::playlist_items_max") $Codec.omitEmpty;
  queue @2 :PlayQueue $Codec.omitEmpty;
  tv @3 :Data $Codec.id("ItemId") $Codec.omitEmpty;
}

struct Playlist {
  id @0 :Data $Codec.idOrEmpty("ItemId");
  name @1 :Text $Codec.max("limits::name_bytes_max");
  items @2 :List(Data) $Codec.id("ItemId") $Codec.max("home::playlist_items_max");
  createdAtMs @3 :Int64;
  comment @4 :Text $Codec.max("home::playlist_comment_bytes_max") $Codec.omitEmpty;
  rules @5 :Text $Codec.max("home::playlist_rules_bytes_max") $Codec.omitEmpty;
  isShared @6 :Bool;
  changedAtMs @7 :Int64;
  locations @8 :List(Data) $Codec.id("ItemId") $Codec.max("home::playlist_items_max");
  origins @9 :List(EntryOrigin) $Codec.max("home::playlist_items_max") $Codec.omitEmpty;
}

struct PlayQueue {
  items @0 :List(Data) $Codec.id("ItemId") $Codec.max("home::playlist_items_max");
  index @1 :UInt32;
  positionMs @2 :UInt64;
  changedAtMs @3 :Int64;
  changedBy @4 :Text $Codec.max("limits::name_bytes_max") $Codec.omitEmpty;
  list @5 :Data $Codec.id("ItemId") $Codec.omitEmpty;
}

struct MarkedItem {
  item @0 :Data $Codec.idOrEmpty("ItemId");
  marks @1 :Library.PersonalMarks;
}

struct PersonalAccount {
  account @0 :Data $Codec.idOrEmpty("AccountId");
  marks @1 :List(MarkedItem) $Codec.max("home::personal_items_max");
  playlists @2 :List(Playlist) $Codec.max("home::playlists_max");
  queue @3 :PlayQueue;
  recentChanges @4 :List(Data) $Codec.id("home::ChangeId") $Codec.max("home::recent_changes_max");
  revision @5 :UInt64;
  languages @6 :Library.Languages;
  stamps @7 :List(ChangeStamp) $Codec.max("home::change_stamps_max") $Codec.omitEmpty;
  successions @8 :List(Succession) $Codec.max("home::successions_max") $Codec.omitEmpty;
  hasAllOrigins @9 :Bool;
  history @10 :List(HistoryEntry) $Codec.max("home::history_steps_max") $Codec.omitEmpty;
}

struct PersonalSnapshot $Codec.record {
  accounts @0 :List(PersonalAccount) $Codec.max("limits::free_events_until");
}
