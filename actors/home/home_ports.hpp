#pragma once
// What the home machine and its node say to each other: the scanner's findings come in, orders to
// scan and to serve streams go out.

#include "actors/library/entries/library_scope.hpp"
#include "actors/library/entries/scan_scope.hpp"
#include "actors/link/parking_wish.hpp"
#include "messages/base/address_range.hpp"
#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"
#include "messages/home/catalogue_events.hpp"
#include "messages/home/home_messages.hpp"
#include "messages/home/library_question.hpp"
#include "messages/home/object_messages.hpp"
#include "messages/home/path_beacon.hpp"
#include "messages/home/path_messages.hpp"
#include "messages/seal/node_list.hpp"
#include "messages/seal/stream_keys.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace hearth::home {

// ---- scanner to machine (external inputs) ----

/// One folder or file as the scanner saw it. Folders come before what they hold.
struct FileSeen {
  std::string folder;  ///< Absolute path of the media folder.
  std::string path;    ///< In `folder`; empty for the media folder itself. Any bytes.
  bool is_folder = false;
  std::uint64_t size = 0;
  std::int64_t mtime_ns = 0;
  std::uint64_t inode = 0;
  DiskState disk = {};
  std::uint64_t fingerprint = 0;
  bool was_written = false;  ///< It was written in place, perhaps where no fingerprint looks.
};

/// A file that is new or changed, with what the prober read from it.
struct FileProbed {
  FileSeen file;
  Item item;  ///< Title, tags, kind, mime, its and its cover's extension; no ids, version, times.
  std::string art_path;  ///< As in `CatalogueEntry`.
  std::string keywords = {};
  std::vector<std::string> subtitle_paths = {};
  std::vector<std::string> playlist = {};
  std::uint32_t probe_version = 0;
  std::uint32_t sound = 0;
  SeriesFolder series = {};
  CueSheet cue = {};
  /// Not zero: it is the unchanged file of this item, and was not read. See moved_files.hpp.
  ItemId moved_from = {};
};

/// A file with a media extension that no prober can open.
struct FileBroken {
  FileSeen file;
  std::uint32_t probe_version = 0;
};

/// A file that did not change itself, beside which a folder cover came, went or changed its name.
struct CoverSeen {
  ItemId item;
  std::string art_path;       ///< As in `CatalogueEntry`.
  std::string art_extension;  ///< As in `Item`.
};

/// Something may have changed in `scope`. The machine answers with a `StartScan`.
struct FolderChanged {
  ScanScope scope;
};

/// The disk of a media folder has stopped answering, or answers again.
struct FolderStalled {
  std::string folder;
  bool is_stalled = false;
};

/// A run has listed its folders and opened no file yet. It comes before the run's batches, so that
/// the machine can tell a moved file from a new one.
struct ScanWalked {
  std::uint64_t run = 0;
  std::vector<ItemId> absent;    ///< The known items that were not found.
  std::vector<ItemId> replaced;  ///< The known items whose place has another `DiskState::key` now.
  std::vector<std::uint64_t> arrived;  ///< The keys that are new at their place, sorted.
  /// If nothing was known: `stable_hash(path, size)` of every file, sorted.
  std::vector<std::uint64_t> layout;
  std::vector<std::string> mounts;  ///< Paths in the media folder, as are the next two.
  std::vector<std::string> unreadable;
  std::vector<std::string> ignored;  ///< The folders that the owner has excluded.
  bool is_emptied = false;  ///< The media folder has no media, and no deletion explains that.
  /// Those `replaced` files in replaced folders that are no copies of what was there.
  std::vector<ItemId> rewritten = {};
  bool leads_outside = false;  ///< The media folder was not read: see `ScannerOptions`.
};

/// Some findings of a run. The machine answers each with `ContinueScan`, once durable, so that at
/// most one batch is under way.
struct ScanBatch {
  std::uint64_t run = 0;
  std::vector<FileProbed> probed;
  std::vector<FileBroken> broken;
  std::vector<CoverSeen> covers;
  ScanProgress progress;
};

/// The run saw all of its scope. `seen` holds `item_id_of` the place of all that is there,
/// unchanged and broken files included: other items are gone, unless they are unavailable or in a
/// folder that could not be read. The problems and counts are those of the whole media folder.
struct ScanFinished {
  std::uint64_t run = 0;
  ScanProgress progress;     ///< Idle; all files of the run.
  std::vector<ItemId> seen;  ///< Sorted.
  /// Absolute paths that could not be read, or not to the end: a media folder or a place in one.
  /// They and what is below them are kept as they are.
  std::vector<std::string> unreadable;
  std::vector<ScanProblem> problems;
  std::uint64_t problems_left_out = 0;
  std::vector<SkipCount> skipped = {};
};

/// Replaces the list of media folders, which may be empty. The paths are absolute.
struct SetMediaFolders {
  std::vector<std::string> folders;
};

/// Whether the log's disk has no room. While it has none, changes are refused and scans wait.
struct SetDiskFull {
  bool is_full = false;
};

// ---- the owner at the home itself ----

/// The machine answers with one `LocalAnswer` of the same id.
struct LocalQuestion {
  std::uint64_t id = 0;
  LibraryQuestion question;
  GrantId grant = {};  ///< The login or app password that asks. Zero: the owner.
};

/// The machine answers with one `StreamLocated` of the same id.
struct LocateStream {
  std::uint64_t id = 0;
  StreamRequest request;
  GrantId grant = {};  ///< As in `LocalQuestion`.
};

/// The URL under which browsers reach the home, without a slash at the end. Empty: they do not.
struct SetPublicUrl {
  std::string url;
};

// ---- direct paths ----

/// Where the home accepts direct connections now. Without addresses it accepts none.
struct SetDirectAddresses {
  AddressesShown shown = {};
  std::vector<AddressRange> subnets = {};  ///< Of the home's own interfaces.
  bool allows_internet = false;            ///< Connections may come from outside `subnets`.
  bool carries_sessions = false;           ///< The node can pass connections on to its link.
};

/// A connection at the door has proven the key of `client` and asks for a stream. The machine
/// answers with one `ServeStream` or `RefuseDirect`.
struct OpenDirect {
  std::uint64_t connection = 0;  ///< Not 0.
  NodeId client;
  Bytes sealed_request;
};

/// The node's answer to the `ReadObject` of the same id.
struct ObjectRead {
  std::uint64_t id = 0;
  Result<ObjectFetched> object;
};

using HomeExternal = std::variant<ScanBatch, ScanFinished, ScanWalked, FolderChanged, FolderStalled,
                                  SetMediaFolders, LocalQuestion, LocateStream, SetPublicUrl,
                                  ObjectRead, SetDirectAddresses, OpenDirect, SetDiskFull>;

// ---- machine to node (commands) ----

/// What the catalogue knows of a file, so that an unchanged one is not opened again.
struct KnownFile {
  std::uint64_t size = 0;
  std::int64_t mtime_ns = 0;
  std::uint64_t inode = 0;
  DiskState disk = {};
  ItemId id = {};
  std::uint32_t art_hash = 0;  ///< `paths_hash` of its cover file.
  std::uint32_t subtitles_hash = 0;
  std::uint32_t probe_version = 0;
  bool embedded_art = false;  ///< It has its own cover: folder covers do not matter.
  bool rejected = false;      ///< No prober could open it; all else is as for an item.
  bool is_video = false;
  std::uint64_t fingerprint = 0;
};

/// Starts a run in one media folder, and ends the one that is under way there.
struct StartScan {
  std::uint64_t run = 0;
  /// By `item_id_of(folder, path)`, sorted by id.
  std::vector<std::pair<ItemId, KnownFile>> known;
  ScanScope scope = {};
  bool is_requested = true;  ///< Somebody waits for it, so it does not wait for files to settle.
};

/// The findings of this run so far are durable: send the next batch.
struct ContinueScan {
  std::uint64_t run = 0;
};

/// `folder` is no media folder any more: stop scanning and watching it.
struct ForgetFolder {
  std::string folder;
};

/// Something that the program around the home may want to know.
struct LibraryNotice {
  enum class Kind : std::uint8_t { scan_finished, changed, folder_missing, folder_back };
  Kind kind = Kind::changed;
  std::uint64_t added = 0;  ///< The numbers of files, for `scan_finished` and `changed`.
  std::uint64_t changed = 0;
  std::uint64_t removed = 0;
  MissingFolder folder = {};  ///< For `folder_missing` and `folder_back`.
};

/// A change of personal data that services outside of the machine follow. It is durable.
struct PersonalNotice {
  enum class Kind : std::uint8_t { played, erased };
  Kind kind = Kind::played;
  AccountId account = {};  ///< Zero: the home's owner.
  Item item = {};          ///< What was played. Imported history is not told.
  std::int64_t at_ms = 0;  ///< When it was counted, or when it began.
  bool is_beginning = false;
};

/// Where the bytes of a stream are, and that they must still be the same file.
struct StreamSource {
  std::string folder;
  std::string path;
  std::uint64_t size = 0;
  std::int64_t mtime_ns = 0;
  std::uint64_t inode = 0;
  bool embedded_art = false;   ///< The cover inside the file, not the file.
  bool art_file = false;       ///< `path` is a folder cover: size, mtime and inode are not checked.
  bool subtitle_file = false;  ///< `path` is an external subtitle, which is not checked either.
  Item item = {};              ///< The item that was asked for.
  DiskState disk = {};
  std::uint64_t fingerprint = 0;
  CueCut cut = {};  ///< If `item` is a track of the disc image at `path`.
  /// The other files that a rendition of a film is made of: its sound files, then its later parts.
  std::vector<StreamSource> more = {};
};

/// Dial `data` with `data_key` and name `pair`; then send the stream.
struct ServeStream {
  std::vector<seal::Endpoint> data;  ///< Of the super-peer; tried in order.
  seal::DataKey data_key;
  std::uint64_t pair = 0;
  seal::StreamContext context;
  seal::StreamOpener grants;  ///< Of the client's direction, past the request: credit follows.
  StreamRequest request;
  StreamHeader header;  ///< `error` set: send it as the final frame and close.
  StreamSource source;
  NodeId client;
  /// If not 0, the door's connection that takes the stream; nothing is dialled then.
  std::uint64_t direct = 0;
};

/// The client's device may no longer have all that it could: end its streams of what it may not, of
/// whatever session.
struct EndStreams {
  NodeId client;
  LibraryScope still = {};
  std::vector<ItemId> moved = {};  ///< Sorted. Their streams end wherever they were opened.

  /// Whether the client's stream from `source` must end.
  [[nodiscard]] bool ends(const StreamSource& source) const {
    return !still.contains(source.folder, source.path) ||
           std::ranges::any_of(source.more, [this](const auto& each) { return ends(each); }) ||
           std::binary_search(moved.begin(), moved.end(),
                              source.cut.image.is_zero() ? source.item.id : source.cut.image);
  }
};

/// The directories, or a device, tell another history of the account than was verified, or one that
/// only a later version can read: nothing new is trusted. Or the account was closed. For the log.
struct RaiseAlarm {
  Error why;
};

struct LocalAnswer {
  std::uint64_t id = 0;
  Result<LibraryAnswer> answer;
};

struct StreamLocated {
  std::uint64_t id = 0;
  StreamHeader header;  ///< `error` is set if the request cannot be served.
  StreamSource source;
};

struct DoorKey {
  seal::DataKey key;  ///< Of a session of `client`.
  NodeId client;
};

/// Replaces all that the door knows. It closes the waiting connections that are no longer allowed.
struct SetDoor {
  std::vector<AddressRange> subnets;
  bool allows_internet = false;
  std::vector<DoorKey> keys;
  bool takes_sessions = false;  ///< From `subnets` only.
  std::vector<Beacon> beacons = {};
};

struct RefuseDirect {
  std::uint64_t connection = 0;
  ErrorCode why = ErrorCode::not_allowed;
};

/// Read a whole small object, unless it exceeds `request.credit`. Answer with one `ObjectRead`.
struct ReadObject {
  std::uint64_t id = 0;
  StreamRequest request;
  StreamHeader header;
  StreamSource source;
};

using HomeCommand =
    std::variant<StartScan, ContinueScan, ServeStream, EndStreams, RaiseAlarm, LocalAnswer,
                 StreamLocated, ForgetFolder, LibraryNotice, ReadObject, SetDoor, RefuseDirect,
                 link::ParkingWish, PersonalNotice>;

/// A media folder as machine and scanner name it: without a slash at the end.
[[nodiscard]] std::string media_folder_named(std::string folder);

/// The id of a new item at this place, unless it is taken. An item keeps its id when it moves.
[[nodiscard]] ItemId item_id_of(std::string_view folder, std::string_view path);
[[nodiscard]] ItemVersion item_version_of(const ItemId& id, std::uint64_t size,
                                          std::int64_t mtime_ns, std::uint64_t inode);

}  // namespace hearth::home
