#pragma once
// The messages between the library and the scanner: findings come in, and scan commands go out.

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

// ---- inputs to the library, mostly from the scanner ----

/// One folder or file as the scanner saw it. A folder is reported before the media files in it.
struct FileSeen {
  std::string folder;  ///< Absolute path of the media folder.
  std::string path;    ///< Relative to `folder` ("" is that folder). It need not be UTF-8.
  bool is_folder = false;
  std::uint64_t size = 0;
  std::int64_t mtime_ns = 0;
  std::uint64_t inode = 0;
  DiskState disk = {};
  std::uint64_t fingerprint = 0;
  bool was_written = false;  ///< inotify reported a write, which `fingerprint` (a sample) may miss.
};

/// A file or folder that is new, changed or moved, with the metadata that the scanner has for it.
struct FileProbed {
  FileSeen file;
  Item item;             ///< The metadata and file name extensions, without ids, version or times.
  std::string art_path;  ///< The folder's cover image, relative to the media folder, if any.
  std::string keywords = {};
  std::vector<std::string> subtitle_paths = {};
  std::vector<std::string> playlist = {};
  std::uint32_t probe_version = 0;
  std::uint32_t sound = 0;
  SeriesFolder series = {};
  CueSheet cue = {};
  /// If not zero, the item whose unchanged file moved here and was not read. See moved_files.hpp.
  ItemId moved_from = {};
  std::uint32_t proof = 0;
};

/// A file with a media extension that stays out of the library: it cannot be opened, or a sidecar
/// file hides it, such as an exclusion file or a Google Takeout JSON that says it was trashed.
struct FileBroken {
  FileSeen file;
  std::uint32_t probe_version = 0;
  /// A hash of the sidecar files (such as an exclusion list) that keep the file out of the library.
  /// The file is retried if they change. Zero if it is left out because it cannot be opened.
  std::uint32_t hidden_stamp = 0;
};

/// Reports that the cover image beside an unchanged file was added, removed or renamed.
struct CoverSeen {
  ItemId item;
  std::string art_path;       ///< The folder's cover image, relative to the media folder, if any.
  std::string art_extension;  ///< The cover's file extension; empty if the item has no cover.
};

/// Files in `scope` may have changed. The library scans them once no scan runs in that folder.
struct FolderChanged {
  ScanScope scope;
};

/// A disk of a media folder has stopped answering, or answers again.
struct FolderStalled {
  std::string folder;
  bool is_stalled = false;  ///< The scan is stuck, and it is not known on which drive.
  /// The drives that hang, by their paths in `folder`. If they differ from the last report, the
  /// scanner has dropped the folder's run and watches, and needs a new run over all of it.
  PathSet hung = {};
};

/// A scan run has listed its folders and probed no file yet. This report comes before the run's
/// batches, so that the library can tell a moved file from a new one.
struct ScanWalked {
  std::uint64_t run = 0;
  std::vector<ItemId> absent;          ///< The known items that were not found.
  std::vector<ItemId> replaced;        ///< Known items whose path seems to hold another file now.
  std::vector<std::uint64_t> arrived;  ///< Sorted `DiskState::key`s of files new at their path.
  /// The sorted `stable_hash(path, size)` of every file, if `StartScan::known` was empty. The
  /// library recognises by it a former media folder that is now mounted at another path.
  std::vector<std::uint64_t> layout;
  std::vector<std::string> mounts;  ///< The mount points, relative to the media folder.
  std::vector<std::string> unreadable;
  std::vector<std::string> ignored;  ///< The folders that an exclusion or skip rule hides.
  bool is_emptied = false;  ///< The media folder seems empty, and no deletion explains that.
  /// Known files whose content has left their path: they moved, or their folder may have been
  /// replaced and they have new content. They help to tell a replaced folder from an edited one.
  std::vector<ItemId> rewritten = {};
  bool leads_outside = false;  ///< The media folder is a forbidden symlink, and was not read.
  /// The unchanged files that have another `DiskState::links` now.
  std::vector<std::pair<ItemId, std::uint8_t>> link_counts = {};
};

/// A batch of scan results. The library sends `ContinueScan` once they are durable, so that at most
/// one batch is in flight.
struct ScanBatch {
  std::uint64_t run = 0;
  std::vector<FileProbed> probed;
  std::vector<FileBroken> broken;
  std::vector<CoverSeen> covers;
  ScanProgress progress;
};

/// Ends a scan run that covered its `ScanScope`. Items in that scope whose path is not in `seen`
/// count as deleted, unless they are unavailable or under an `unreadable` path. `problems` and
/// `skipped` cover the whole media folder, even if the scope was smaller.
struct ScanFinished {
  std::uint64_t run = 0;
  ScanProgress progress;     ///< The final file counts of the run, with the state `idle`.
  std::vector<ItemId> seen;  ///< Sorted `item_id_of` of each path found, even unchanged or broken.
  /// The absolute paths, at or below a media folder, that could not be read completely. The
  /// catalogue keeps their entries, and all entries below them, as they are.
  std::vector<std::string> unreadable;
  std::vector<ScanProblem> problems;
  std::uint64_t problems_left_out = 0;
  std::vector<SkipCount> skipped = {};
};

/// Replaces the list of media folders, which may be empty. The paths are absolute.
struct SetMediaFolders {
  std::vector<std::string> folders;
};

/// The media folder `folder` has turned out to be `path` in the media folder `outer`, which lists
/// its files too. The scanner says this in place of a run, when a drive answers late.
struct FolderCovered {
  std::string folder;
  std::string outer;
  std::string path;
};

/// Says whether the event log's disk is full. While it is, changes are refused and scans wait.
struct SetDiskFull {
  bool is_full = false;
};

using ScanInput = std::variant<ScanBatch, ScanFinished, ScanWalked, FolderChanged, FolderStalled,
                               FolderCovered, SetMediaFolders, SetDiskFull>;

// ---- commands from the library ----

/// What the catalogue knows of a file, so that an unchanged one is not opened again.
struct KnownFile {
  std::uint64_t size = 0;
  std::int64_t mtime_ns = 0;
  std::uint64_t inode = 0;
  DiskState disk = {};
  ItemId id = {};
  std::uint32_t art_hash = 0;  ///< A hash of its cover file's path, to detect another cover.
  std::uint32_t subtitles_hash = 0;
  std::uint32_t probe_version = 0;
  bool embedded_art = false;  ///< It has its own cover: folder covers do not matter.
  bool rejected = false;      ///< A scan left it out of the library (see `FileBroken`).
  bool is_video = false;
  std::uint64_t fingerprint = 0;
  bool has_proof = false;    ///< It has a content hash, to be recomputed if the file changes.
  bool wants_proof = false;  ///< Read the file even if unchanged, to compute its content hash.
  /// It is an audiobook, or a photo to which somebody has added words.
  bool is_annotated = false;
};

/// Starts a scan in one media folder, and cancels any that is under way there.
struct StartScan {
  std::uint64_t run = 0;
  /// The known files, keyed and sorted by `item_id_of(folder, path)`.
  std::vector<std::pair<ItemId, KnownFile>> known;
  ScanScope scope = {};
  /// False if a change on disk or a periodic sweep caused the run. It then also skips known
  /// files that are still being written.
  bool is_requested = true;
  std::vector<std::string> media_folders = {};  ///< All of them, for a run over a whole one.
};

/// The findings of this run so far are durable: send the next batch.
struct ContinueScan {
  std::uint64_t run = 0;
};

/// `folder` is no media folder any more: stop scanning and watching it.
struct ForgetFolder {
  std::string folder;
};

/// An event that the program which hosts the home may want to log or show.
struct LibraryNotice {
  enum class Kind : std::uint8_t { scan_finished, changed, folder_missing, folder_back };
  Kind kind = Kind::changed;
  std::uint64_t added = 0;  ///< Files added. Only `scan_finished` and `changed` have counts.
  std::uint64_t changed = 0;
  std::uint64_t removed = 0;
  MissingFolder folder = {};  ///< For `folder_missing` and `folder_back`.
};

using ScanCommand = std::variant<StartScan, ContinueScan, ForgetFolder, LibraryNotice>;

}  // namespace hearth::home
