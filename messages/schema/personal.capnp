@0xc48e6b2f91a7d353;
# What a home keeps for each account. The headers in messages/home describe each field.

using Cxx = import "/capnp/c++.capnp";
using Home = import "home.capnp";
using Library = import "library.capnp";
$Cxx.namespace("hearth::wire");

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
}

struct ChangePersonal {
  action @0 :PersonalAction;
  item @1 :Data;
  name @2 :Text;
  items @3 :List(Data);
  index @4 :UInt32;
  positionMs @5 :UInt64;
  id @6 :Data;
  keepsPosition @7 :Bool;
  withMissing @8 :Bool;
  imported @9 :List(Home.Item);
  offset @10 :UInt32;
  atMs @11 :Int64;
  languages @12 :Library.Languages;
}

struct Relink {
  from @0 :Data;
  to @1 :Data;
}

struct PersonalChanged {
  account @0 :Data;
  atMs @1 :Int64;
  change @2 :ChangePersonal;
  imported @3 :List(MarkedItem);
  relinks @4 :List(Relink);
  replaced @5 :List(MarkedItem);
  setsLanguages @6 :Bool;
}

struct Playlist {
  id @0 :Data;
  name @1 :Text;
  items @2 :List(Data);
  createdAtMs @3 :Int64;
}

struct PlayQueue {
  items @0 :List(Data);
  index @1 :UInt32;
  positionMs @2 :UInt64;
  changedAtMs @3 :Int64;
}

struct MarkedItem {
  item @0 :Data;
  marks @1 :Library.PersonalMarks;
}

struct PersonalAccount {
  account @0 :Data;
  marks @1 :List(MarkedItem);
  playlists @2 :List(Playlist);
  queue @3 :PlayQueue;
  recentChanges @4 :List(Data);
  revision @5 :UInt64;
  languages @6 :Library.Languages;
}

struct PersonalSnapshot {
  accounts @0 :List(PersonalAccount);
}
