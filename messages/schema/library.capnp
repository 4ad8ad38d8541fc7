@0xb7d3a1c95e2f4d68;
# Parts of the messages in home.capnp. The headers in messages/home describe each field.

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("hearth::wire");

enum Collection {
  folder @0;
  view @1;
  artist @2;
  album @3;
  genre @4;
  month @5;
  playlistFile @6;
  playlist @7;
}

struct Subtitle {
  language @0 :Text;
  title @1 :Text;
  isExternal @2 :Bool;
  stream @3 :UInt32;
}

struct TextTag {
  name @0 :Text;
  value @1 :Text;
}

struct ItemDetails {
  albumArtist @0 :Text;
  genre @1 :Text;
  composer @2 :Text;
  disc @3 :UInt32;
  year @4 :UInt32;
  isCompilation @5 :Bool;
  utcOffsetMin @6 :Int32;
  container @7 :Text;
  audioCodec @8 :Text;
  videoCodec @9 :Text;
  videoLevel @10 :UInt32;
  bitrateKbps @11 :UInt32;
  sampleRateHz @12 :UInt32;
  channels @13 :UInt32;
  bitDepth @14 :UInt32;
  subtitles @15 :List(Subtitle);
  tags @16 :List(TextTag);  # All but the composer, whom older readers expect in its own field.
}

struct PersonalMarks {
  favouriteAtMs @0 :Int64;
  playCount @1 :UInt32;
  playedAtMs @2 :Int64;
  positionMs @3 :UInt64;
}

struct ItemContext {
  isUnavailable @0 :Bool;
  fileName @1 :Text;
  album @2 :Data;
  artist @3 :Data;
  picture @4 :Data;
  childCount @5 :UInt32;
  queueIndex @6 :UInt32;
  marks @7 :PersonalMarks;
  isMissing @8 :Bool;
}

enum RenditionFormat {
  original @0;
  jpeg @1;
  webvtt @2;
  srt @3;
  mp3 @4;
  aac @5;
  opus @6;
  lpcm @7;
  mpegts @8;
  hlsSegment @9;
}

struct Rendition {
  format @0 :RenditionFormat;
  widthMax @1 :UInt32;
  heightMax @2 :UInt32;
  subtitle @3 :UInt32;
  bitrateMaxKbps @4 :UInt32;
  sampleRateHz @5 :UInt32;
  channels @6 :UInt32;
  startMs @7 :UInt64;
  lengthMs @8 :UInt64;
  copiesVideo @9 :Bool;
  copiesAudio @10 :Bool;
}

enum SortField {
  title @0;
  artist @1;
  album @2;
  genre @3;
  track @4;
  date @5;
  added @6;
  duration @7;
  size @8;
  kind @9;
}

struct SortKey {
  field @0 :SortField;
  isDescending @1 :Bool;
}

struct ListOptions {
  offset @0 :UInt32;
  sort @1 :List(SortKey);
  counts @2 :Bool;
  withMissing @3 :Bool;
  forExport @4 :Bool;
}

struct SkipCount {
  reason @0 :Text;
  count @1 :UInt64;
}

struct MissingFolder {
  path @0 :Text;
  reason @1 :Text;
  items @2 :UInt64;
}
