@0xb7d3a1c95e2f4d68;
# Parts of the messages in home.capnp. The headers in messages/home describe each field.

using Codec = import "codec.capnp";
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("hearth::wire");
$Codec.namespace("home");
$Codec.include("home/cue_sheet.hpp");
$Codec.include("home/home_messages.hpp");
$Codec.include("home/list_options.hpp");
$Codec.include("home/rendition.hpp");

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
  language @0 :Text $Codec.max("limits::name_bytes_max");
  title @1 :Text $Codec.max("limits::name_bytes_max");
  isExternal @2 :Bool;
  stream @3 :UInt32;
  isForced @4 :Bool;
  isDefault @5 :Bool;
  isForDeaf @6 :Bool;
  isInPicture @7 :Bool;
  file @8 :UInt8;
}

struct SoundTrack {
  language @0 :Text $Codec.max("limits::name_bytes_max");
  title @1 :Text $Codec.max("limits::name_bytes_max");
  codec @2 :Text $Codec.max("limits::name_bytes_max");
  stream @3 :UInt32;
  channels @4 :UInt32;
  sampleRateHz @5 :UInt32;
  isDefault @6 :Bool;
  isCommentary @7 :Bool;
  hasGaps @8 :Bool;
  aacObjectType @9 :UInt8;
  bitrateKbps @10 :UInt32;
  file @11 :UInt32;
  wrongDepthAt @12 :UInt64;
}

struct RecordingPart {
  firstByte @0 :UInt64;
  durationMs @1 :UInt32;
}

struct FilmStreams $Codec.noCodec {
  sounds @0 :List(SoundTrack);
  pictureSubtitles @1 :List(Subtitle);
  profile @2 :Text;
  tag @3 :Text;
  frameRateMhz @4 :UInt32;
  pixelWidth @5 :UInt32;
  pixelHeight @6 :UInt32;
  keyFrameGapMs @7 :UInt32;
  peakKbps @8 :UInt32;
  transfer @9 :UInt8;
  orientation @10 :UInt8;
  isInterlaced @11 :Bool;
  needsDolbyVision @12 :Bool;
  endsEarly @13 :Bool;
  hasClosedGops @14 :Bool;
  keyFrameSearchMs @15 :UInt32;
  ownMeanKbps @16 :UInt32;
  ownPeakKbps @17 :UInt32;
  codecString @18 :Text;
  parts @19 :List(RecordingPart);
  isUndecodable @20 :Bool;
  statesOnlyTransfer @21 :Bool;
}

struct TextTag $Codec.noCodec {
  name @0 :Text;
  value @1 :Text;
}

struct CastMember {
  name @0 :Text $Codec.max("limits::name_bytes_max");
  role @1 :Text $Codec.max("limits::name_bytes_max");
}

struct FilmRating {
  source @0 :Text $Codec.max("limits::name_bytes_max");
  valueTenths @1 :UInt32;
  best @2 :UInt32;
  votes @3 :UInt32;
}

struct FilmCredits $Codec.record {
  cast @0 :List(CastMember) $Codec.max("home::cast_max") $Codec.omitEmpty;
  directors @1 :Text $Codec.max("limits::title_bytes_max") $Codec.omitEmpty;
  ratings @2 :List(FilmRating) $Codec.max("home::film_ratings_max") $Codec.omitEmpty;
  ageRating @3 :Text $Codec.max("limits::name_bytes_max") $Codec.omitEmpty;
  collection @4 :Text $Codec.max("limits::name_bytes_max") $Codec.omitEmpty;
  tmdbId @5 :Text $Codec.max("limits::name_bytes_max") $Codec.omitEmpty;
  imdbId @6 :Text $Codec.max("limits::name_bytes_max") $Codec.omitEmpty;
}

struct StatedViewing {
  playCount @0 :UInt32;
  playedAtMs @1 :Int64;
  positionMs @2 :UInt64;
  rating @3 :UInt8;
  isFavourite @4 :Bool;
}

struct EmbeddedMotion {
  offset @0 :UInt64;
  size @1 :UInt32;
  durationMs @2 :UInt32;
  width @3 :UInt32;
  height @4 :UInt32;
  videoLevel @5 :UInt32;
  bitDepth @6 :UInt32;
  videoCodec @7 :Text $Codec.max("limits::name_bytes_max");
}

struct FilmFacts $Codec.handWritten {
  role @0 :UInt8;
  plot @1 :Text;
  edition @2 :Text;
  series @3 :Text;
  keys @9 :CardKeys;
  seriesYear @4 :UInt32;
  season @5 :UInt32;
  episode @6 :UInt32;
  lastEpisode @7 :UInt32;
  part @8 :UInt32;
  beforeSeason @13 :UInt32;
  beforeEpisode @14 :UInt32;
  credits @10 :FilmCredits;
  viewing @11 :StatedViewing;
  motion @12 :EmbeddedMotion;
}

struct SeriesFolder $Codec.handWritten {
  path @0 :Data;
  title @1 :Text;
  year @2 :UInt32;
  plot @3 :Text;
  genre @4 :Text;
  credits @5 :FilmCredits;
}

struct FilmFacet {
  name @0 :Text $Codec.max("limits::name_bytes_max");
  count @1 :UInt32;
}

struct FilmContext {
  series @0 :Data $Codec.idOrEmpty("ItemId");
  season @1 :Data $Codec.idOrEmpty("ItemId");
  next @2 :Data $Codec.idOrEmpty("ItemId");
  motion @3 :Data $Codec.idOrEmpty("ItemId");
  poster @4 :Data $Codec.idOrEmpty("ItemId");
  backdrop @5 :Data $Codec.idOrEmpty("ItemId");
  episodeCount @6 :UInt32;
  watchedCount @7 :UInt32 $Codec.member("progress.watched_count");
  upNext @8 :Data $Codec.idOrEmpty("ItemId") $Codec.member("progress.up_next");
  otherFiles @9 :List(Data) $Codec.id("ItemId") $Codec.max("home::shot_files_max") $Codec.omitEmpty;
  shot @10 :Data $Codec.idOrEmpty("ItemId");
  hasFilter @11 :Bool;
  genres @12 :List(FilmFacet) $Codec.max("home::film_facets_max") $Codec.omitEmpty;
  collections @13 :List(FilmFacet) $Codec.max("home::film_facets_max") $Codec.omitEmpty;
  years @14 :List(FilmFacet) $Codec.max("home::film_facets_max") $Codec.omitEmpty;
  ageRatings @15 :List(FilmFacet) $Codec.max("home::film_facets_max") $Codec.omitEmpty;
  posterStamp @16 :UInt16;
  backdropStamp @17 :UInt16;
}

struct CardKeys {
  film @0 :UInt64;
  version @1 :UInt64;
  formerSeries @2 :Data $Codec.idOrEmpty("ItemId");
  formerSeason @3 :Data $Codec.idOrEmpty("ItemId");
  tvdb @4 :UInt32 $Codec.member("ids.tvdb");
  tmdb @5 :UInt32 $Codec.member("ids.tmdb");
  imdb @6 :UInt32 $Codec.member("ids.imdb");
  label @7 :UInt32;
  cut @8 :UInt32;
  ownFolderDepth @9 :UInt8;
  areIdsInPath @10 :Bool;
  isEpisodeZero @11 :Bool;
  isComplete @12 :Bool;
}

struct CueTrack $Codec.handWritten {
  number @0 :UInt32;
  firstFrame @1 :UInt32;
  title @2 :Text;
  artist @3 :Text;
  tags @4 :List(TextTag);
}

struct CueSheet $Codec.handWritten {
  album @0 :Text;
  artist @1 :Text;
  genre @2 :Text;
  year @3 :UInt32;
  disc @4 :UInt32;
  tags @5 :List(TextTag);
  tracks @6 :List(CueTrack);
}

struct Chapter {
  startMs @0 :UInt64;
  title @1 :Text $Codec.max("limits::name_bytes_max");
}

struct AlbumDisc {
  number @0 :UInt32;
  title @1 :Text $Codec.max("limits::title_bytes_max");
}

struct ItemDetails $Codec.handWritten {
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
  film @17 :FilmFacts;
  moreTags @18 :List(TextTag);  # Older readers refuse an item that has over 32 in `tags`.
  chapters @19 :List(Chapter);
  isAudiobook @20 :Bool;
  hasLyrics @21 :Bool;
  rating @22 :UInt8;
  streams @23 :FilmStreams;
  clock @24 :UInt8;
}

struct PersonalMarks $Codec.handWritten {
  favouriteAtMs @0 :Int64;
  playCount @1 :UInt32;
  playedAtMs @2 :Int64;
  positionMs @3 :UInt64;
  rating @4 :UInt8;
  isRated @5 :Bool;
  isHidden @6 :Bool;
}

struct ChosenTracks {
  work @0 :Data $Codec.idOrEmpty("ItemId");
  sound @1 :UInt32;
  subtitles @2 :UInt32;
}

struct Languages {
  sound @0 :Text $Codec.max("home::language_bytes_max");
  subtitles @1 :Text $Codec.max("home::language_bytes_max");
  chosen @2 :List(ChosenTracks) $Codec.max("home::chosen_tracks_max") $Codec.omitEmpty;
}

struct PlaylistFacts {
  comment @0 :Text $Codec.max("home::playlist_comment_bytes_max");
  rules @1 :Text $Codec.max("home::playlist_rules_bytes_max");
  author @2 :Text $Codec.max("limits::name_bytes_max");
  isShared @3 :Bool;
  isForeign @4 :Bool;
  missingCount @5 :UInt32;
  changedAtMs @6 :Int64;
  digest @7 :UInt64;
  problem @8 :Text $Codec.max("home::playlist_comment_bytes_max") $Codec.omitEmpty;
}

struct ItemContext $Codec.handWritten {
  isUnavailable @0 :Bool;
  fileName @1 :Text;
  album @2 :Data;
  artist @3 :Data;
  picture @4 :Data;
  childCount @5 :UInt32;
  queueIndex @6 :UInt32;
  marks @7 :PersonalMarks;
  isMissing @8 :Bool;
  languages @9 :Languages;
  film @10 :FilmContext;
  isMediaFolder @11 :Bool;
  albumTitle @12 :Text;
  albumArtist @13 :Text;
  discs @14 :List(AlbumDisc);
  roles @15 :UInt32;
  namesakes @16 :List(Data);
  playlist @17 :PlaylistFacts;
  pictureStamp @18 :UInt16;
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
  lyrics @10;
  flac @11;
  keyFrames @12;
  hlsFragment @13;
  hlsHeader @14;
}

struct Rendition $Codec.handWritten {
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
  needsLength @11 :Bool;
  sound @12 :UInt32;  # The index plus one. Zero: unset.
  burntSubtitle @13 :UInt32;  # Likewise.
  frameRateMax @14 :UInt32;
  surround @15 :UInt8;
  startsAtKeyFrame @16 :Bool;
  hasOtherLanguages @17 :Bool;
  hasExactRate @18 :Bool;
  isBackground @19 :Bool;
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

struct FilmFilter {
  isUnwatched @0 :Bool;
  genre @1 :Text $Codec.max("limits::name_bytes_max");
  collection @2 :Text $Codec.max("limits::name_bytes_max");
  person @3 :UInt64;
  nameStart @4 :Text $Codec.max("limits::name_bytes_max");
  nameFrom @5 :Text $Codec.max("limits::name_bytes_max");
  nameBelow @6 :Text $Codec.max("limits::name_bytes_max");
}

struct ListOptions $Codec.handWritten {
  offset @0 :UInt32;
  sort @1 :List(SortKey);
  counts @2 :Bool;
  withMissing @3 :Bool;
  forExport @4 :Bool;
  ranks @5 :Bool;
  like @6 :Data;  # An id, or empty. See `like_of`.
  seed @7 :UInt32;
  onlyFilters @8 :Bool;
  filter @9 :FilmFilter;
  shuffles @10 :Bool;
  continues @11 :Bool;
  listsHistory @12 :Bool;
  historyOf @13 :Data;
  # The rest is `home::ListForm`.
  withoutKinds @14 :UInt8;
  isFlat @15 :Bool;
  isBrief @16 :Bool;
  near @17 :Data;
  lead @18 :UInt32;
}

struct HistoryStep {
  id @0 :Data $Codec.idOrEmpty("home::ChangeId");
  atMs @1 :Int64;
  kind @2 :UInt8 $Codec.type("home::HistoryKind");
  isUndo @3 :Bool;
  item @4 :Data $Codec.idOrEmpty("ItemId");
  others @5 :UInt32;
  list @6 :Data $Codec.idOrEmpty("ItemId");
  file @7 :Data $Codec.idOrEmpty("ItemId");
  positionMs @8 :UInt64;
}

struct SkipCount {
  reason @0 :Text $Codec.max("limits::name_bytes_max");
  count @1 :UInt64;
}

struct MissingFolder {
  path @0 :Text $Codec.max("limits::path_bytes_max");
  reason @1 :Text $Codec.max("limits::name_bytes_max");
  items @2 :UInt64;
}
