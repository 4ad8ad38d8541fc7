#pragma once
// What the library and the scanner say to each other: findings come in, orders to scan go out.

#include "actors/library/entries/scan_scope.hpp"
#include "messages/base/ids.hpp"
#include "messages/home/catalogue_events.hpp"
#include "messages/home/home_messages.hpp"

#include <cstdint>
#include <string>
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
  std::uint32_t proof = 0;
};

/// A file with a media extension that no prober can open, or that has turned out to be hidden.
struct FileBroken {
  FileSeen file;
  std::uint32_t probe_version = 0;
  std::uint32_t hidden_stamp = 0;  ///< As in `FileRejected`.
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

using ScanInput = std::variant<ScanBatch, ScanFinished, ScanWalked, FolderChanged, FolderStalled,
                               SetMediaFolders, SetDiskFull>;

// ---- machine to scanner (commands) ----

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
  bool rejected = false;      ///< It is no item. If it is hidden, `disk.sidecars` is not zero.
  bool is_video = false;
  std::uint64_t fingerprint = 0;
  bool has_proof = false;    ///< See `CatalogueEntry`. If the file changes, it gets a new one.
  bool wants_proof = false;  ///< A link needs one, so the file is read although it is unchanged.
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

using ScanCommand = std::variant<StartScan, ContinueScan, ForgetFolder, LibraryNotice>;

}  // namespace hearth::home
