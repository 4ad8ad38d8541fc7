@0xe54c1f6d413fe91f;
# What a client says to a home inside their session, and what a home remembers.

using Codec = import "codec.capnp";
using Cxx = import "/capnp/c++.capnp";
using Directory = import "directory.capnp";
using Library = import "library.capnp";
$Cxx.namespace("hearth::wire");
$Codec.namespace("home");
$Codec.include("home/catalogue_events.hpp");
$Codec.include("home/list_messages.hpp");
$Codec.include("home/object_messages.hpp");
$Codec.include("home/trust_messages.hpp");
$Codec.include("home/stream_messages.hpp");

enum ItemKind {
  container @0;
  audio @1;
  video @2;
  image @3;
}

struct Item $Codec.handWritten {
  # Numbers are 0 and texts empty where they do not apply or are not known.
  id @0 :Data;           # ItemId, 16 bytes.
  parent @1 :Data;       # ItemId, 16 bytes. Absent: stands at the root.
  kind @2 :ItemKind;
  title @3 :Text;        # UTF-8, at most `title_bytes_max` bytes; so are artist and album.
  artist @4 :Text;
  album @5 :Text;
  track @6 :UInt32;
  durationMs @7 :UInt64;
  width @8 :UInt32;      # Pixels.
  height @9 :UInt32;     # Pixels.
  taken :union {
    unknown @10 :Void;
    atS @11 :Int64;      # Unix seconds. A time without a zone counts as UTC.
  }
  size @12 :UInt64;      # Bytes.
  mime @13 :Text;
  extension @14 :Text;   # Lower case, without the dot.
  addedAtMs @15 :Int64;  # Unix time, UTC, milliseconds.
  version @16 :Data;     # ItemVersion, 16 bytes. Absent: all zero, has no bytes of its own.
  artExtension @17 :Text;  # Of its cover's type, as `extension`; empty: it has none.
  collection @18 :Library.Collection;
  details @19 :Library.ItemDetails;
  context @20 :Library.ItemContext;
  laterCollection @21 :UInt8;  # One that older readers refuse. `collection` is then a folder.
  card @22 :Data;            # ItemId, 16 bytes. Absent: it is its own card.
  parts @23 :List(FilmPart);
  versions @24 :List(Item);  # It reads as empty if one of them has versions.
}

struct FilmPart {
  id @0 :Data $Codec.id("ItemId");
  durationMs @1 :UInt64;
}

enum ScanState {
  idle @0;
  scanning @1;
}

struct ScanProgress {
  state @0 :ScanState;
  done @1 :UInt64;   # Files looked at in this run.
  total @2 :UInt64;  # Files found so far in this run.
}

# ---- questions and answers ----

struct DescribeHome $Codec.message {
}

struct HomeDescribed $Codec.message {
  name @0 :Text $Codec.max("limits::name_bytes_max");
  scan @1 :ScanProgress;
  accountSequence @2 :UInt64;  # Of the account's events, up to which this home knows the devices.
  accountHead @3 :Data $Codec.id("directory::ChainHash");  # Hash of the last of them, 32 bytes.
}

struct HandEvents $Codec.message {
  events @0 :List(Directory.RecordedEvent) $Codec.max("limits::chain_page");
}

struct FindFolder $Codec.message {
  # By a device of the home's account.
  path @0 :Text $Codec.max("limits::path_bytes_max");
      # Titles from the root on, with '/' between them. Absent: by `folder`.
  folder @1 :Data $Codec.id("FolderId") $Codec.omitEmpty;  # Absent: by `path`.
}

struct FolderFound $Codec.message {
  folder @0 :Data $Codec.id("FolderId");
  path @1 :Text $Codec.max("limits::path_bytes_max");
  item @2 :Data $Codec.id("ItemId") $Codec.omitEmpty;
}

struct BrowseItems $Codec.message {
  parent @0 :Data $Codec.id("ItemId") $Codec.omitEmpty;  # Absent: the root.
  cursor @1 :Text $Codec.max("limits::cursor_bytes_max");  # Empty: from the start.
  limit @2 :UInt32;  # Items of a page. Out of 1 to `page_items_max`: refused by the home.
  options @3 :Library.ListOptions;
  within @4 :List(Data) $Codec.id("ItemId") $Codec.max("home::within_max");
}

struct SearchItems $Codec.message {
  query @0 :Text $Codec.max("limits::query_bytes_max");
  cursor @1 :Text $Codec.max("limits::cursor_bytes_max");  # Empty: from the start.
  limit @2 :UInt32;  # As in BrowseItems.
  parent @3 :Data $Codec.idOrEmpty("ItemId");
  options @4 :Library.ListOptions;
  within @5 :List(Data) $Codec.id("ItemId") $Codec.max("home::within_max");
}

struct ShowItem $Codec.message {
  item @0 :Data $Codec.id("ItemId");
  within @1 :List(Data) $Codec.id("ItemId") $Codec.max("home::within_max");
  followsHeirs @2 :Bool;
}

struct ItemsPage $Codec.message {
  items @0 :List(Item) $Codec.max("limits::page_items_max");
  next @1 :Text $Codec.max("limits::cursor_bytes_max");  # Cursor. Empty: this is the last page.
  total @2 :UInt32;
  revision @3 :UInt64;
  history @4 :List(Library.HistoryStep) $Codec.max("limits::page_items_max") $Codec.omitEmpty;
  isFormed @5 :Bool;
}

struct StartRescan $Codec.message {
}

struct ShowScan $Codec.message {
}

struct ScanProblem {
  path @0 :Data $Codec.max("limits::path_bytes_max");    # As the file system gives it.
  reason @1 :Text $Codec.max("limits::name_bytes_max");  # A stable word.
  detail @2 :Text $Codec.max("home::playlist_comment_bytes_max") $Codec.omitEmpty;
}

struct ScanShown $Codec.message {
  progress @0 :ScanProgress;
  run @1 :UInt64;  # The run that goes on, or the last one. 0: none yet.
  finished @2 :UInt64;  # The last run that ended; what follows is about it. 0: none yet.
  added @3 :UInt64;  # Items.
  changed @4 :UInt64;  # Items.
  removed @5 :UInt64;  # Items.
  problems @6 :List(ScanProblem) $Codec.max("home::scan_problems_max");  # In order of path.
  problemsLeftOut @7 :UInt64;
  skipped @8 :List(Library.SkipCount) $Codec.max("home::skip_reasons_max");
  missing @9 :List(Library.MissingFolder) $Codec.max("home::missing_folders_max");
}

struct RenewTicket $Codec.message {
}

# ---- streams ----

enum StreamPart {
  media @0;
  art @1;
}

struct StreamRequest $Codec.message {
  item @0 :Data $Codec.id("ItemId");
  part @1 :StreamPart;
  version @2 :Data $Codec.id("ItemVersion") $Codec.omitEmpty;  # Absent: whichever there is.
  offset @3 :UInt64;  # First byte wanted.
  end @4 :UInt64;  # First byte not wanted. 0: to the end of the file.
  credit @5 :UInt64;  # Plain bytes that the home may send before the next grant.
  rendition @6 :Library.Rendition;
  within @7 :List(Data) $Codec.id("ItemId") $Codec.max("home::within_max");
  offersGcm @8 :Bool;  # The home may answer in AES-256-GCM.
}

struct StreamHeader $Codec.message $Codec.handWritten {
  error @0 :UInt16;   # An `ErrorCode`. 0: bytes follow.
  version @1 :Data;   # ItemVersion, 16 bytes. Absent: all zero.
  size @2 :UInt64;    # Bytes of the whole file.
  offset @3 :UInt64;  # Of the first byte that follows.
  mime @4 :Text;
  isUnavailable @5 :Bool;  # Refines the error `item_gone`.
}

# ---- small objects on the session: docs/dev/formats/small_objects.md ----

struct FetchObject $Codec.message {
  request @0 :StreamRequest;  # `credit` is the largest size that the answer may carry.
}

struct ObjectFetched $Codec.message {
  header @0 :StreamHeader;
  bytes @1 :Data $Codec.max("home::object_bytes_max");
      # The whole object, at most 256 KiB. Empty if it exceeds the credit.
  makingMs @2 :UInt32;  # How long the home took to read or make it.
}

# ---- events of the streams "catalogue" and "trust" ----

struct CatalogueEntry $Codec.handWritten {
  item @0 :Item;
  folder @1 :Data;   # Absolute path of the media folder; each path at most `path_bytes_max` bytes.
  path @2 :Data;     # In `folder`, no leading slash.
  mtimeNs @3 :Int64; # Unix time, UTC, nanoseconds.
  inode @4 :UInt64;
  artPath @5 :Data;  # In `folder`. Empty: embedded in the file, if item.artExtension.
  keywords @6 :Text;
  subtitlePaths @7 :List(Data);
  playlist @8 :List(Data);
  probeVersion @9 :UInt32;
  fingerprint @10 :UInt64;
  ctimeNs @11 :Int64;
  diskKey @12 :UInt64;
  mountBytes @13 :UInt16;
  isLinked @14 :Bool;
  sound @15 :UInt32;
  sidecars @16 :UInt32;
  series @17 :Library.SeriesFolder;
  cue @18 :Library.CueSheet;
  proof @19 :UInt32;
  links @20 :UInt8;
}

struct ItemAdded {
  entry @0 :CatalogueEntry;
}

struct ItemChanged {
  entry @0 :CatalogueEntry;
}

struct ItemRemoved {
  item @0 :Data $Codec.id("ItemId");
}

struct FileRejected {
  # A file that was probed and is no item; not tried again before it changes.
  item @0 :Data $Codec.id("ItemId");
  size @1 :UInt64;
  mtimeNs @2 :Int64;
  inode @3 :UInt64;
  folder @4 :Data $Codec.path;
  path @5 :Data $Codec.path;
  ctimeNs @6 :Int64;
  probeVersion @7 :UInt32;
  hiddenStamp @8 :UInt32;
}

struct CatalogueEvent $Codec.record {
  # One log record of the stream "catalogue".
  union {
    itemAdded @0 :ItemAdded;
    itemChanged @1 :ItemChanged;
    itemRemoved @2 :ItemRemoved;
    fileRejected @3 :FileRejected;
  }
}

struct GoneItem {
  item @0 :Data $Codec.id("ItemId");  # Once given and now without a file.
  addedAtMs @1 :Int64;
  placeHash @2 :UInt64 $Codec.member("trace.place");
  nameHash @3 :UInt64 $Codec.member("trace.name");
  diskKey @4 :UInt64 $Codec.member("trace.key");
  contentHash @5 :UInt64 $Codec.member("trace.content");
  recording @6 :UInt64;
}

struct CatalogueSnapshot $Codec.record {
  # The catalogue as it stands at one sequence of its stream. May be larger than an envelope.
  entries @0 :List(CatalogueEntry) $Codec.max("home::snapshot_list_max");
  gone @1 :List(GoneItem) $Codec.max("home::snapshot_list_max");
  rejected @2 :List(FileRejected) $Codec.max("home::snapshot_list_max");
}

struct CertificateReceived {
  account @0 :Data $Codec.id("AccountId");
  certificate @1 :Data $Codec.max("limits::ticket_bytes_max");
      # Signed by a directory: docs/dev/formats/ticket.md. Opaque here.
}

struct TrustEvent $Codec.record {
  # One log record of the stream "trust".
  union {
    chainExtended @0 :Directory.ChainExtended;
    certificateReceived @1 :CertificateReceived;
    accountFollowed @2 :Directory.AccountFollowed;  # Of an account that a share is granted to.
    accountForgotten @3 :Directory.AccountForgotten;
  }
}
