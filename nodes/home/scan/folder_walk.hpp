#pragma once
// Lists the media files under one folder, without opening any.

#include "nodes/home/scan/apple_photos.hpp"
#include "nodes/home/scan/descriptions.hpp"
#include "nodes/home/scan/folder_watcher.hpp"
#include "nodes/home/scan/media_file.hpp"
#include "nodes/home/scan/media_type.hpp"
#include "nodes/home/scan/scan_ledger.hpp"
#include "nodes/home/scan/sidecars.hpp"

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace hearth::home {

struct FoundFolder {
  std::string path;               ///< In the media folder; empty: itself.
  FoundFolder* parent = nullptr;  ///< None for the media folder.
  std::string cover;              ///< Path of its best cover, empty for none.
  std::string series_nfo;         ///< Path of its tvshow.nfo, empty for none.
  DiskState disk;
  std::uint64_t device = 0;
  bool has_stable_inodes = false;
  bool is_remote = false;  ///< It can change without inotify reporting it.
  bool is_known = false;
  bool is_replaced = false;  ///< It or a folder above it has another key than the known one.
  bool is_unchanged = false;
  bool has_known_media = false;  ///< It holds an item that needs no probing.
  bool is_shown = false;         ///< The run has reported it.
};

/// A file that is new at its place, and is the unchanged file of a known item.
struct MovedFile {
  const KnownFile* known = nullptr;
  std::size_t position = 0;  ///< In `StartScan::known`.
  DiskState disk;
};

/// A file that was written so recently that it may still grow. It is read at `settles_at`, if it is
/// still the same.
struct FreshFile {
  std::uint64_t size = 0;
  std::int64_t mtime_ns = 0;
  std::int64_t ctime_ns = 0;
  Instant settles_at;
};

/// A file that has to be probed, unless it has only moved.
struct FoundFile {
  FoundFolder* folder = nullptr;
  std::string name;
  const MediaType* type = nullptr;
  const KnownFile* known = nullptr;
  std::unique_ptr<FilmSidecars> sidecars;
  std::unique_ptr<Descriptions> descriptions = {};
  std::uint32_t cue_stamp = 0;
  std::unique_ptr<CueSheet> cue = {};
  std::unique_ptr<MovedFile> moved = {};
  std::unique_ptr<FreshFile> fresh = {};
  bool is_hidden_if_music = false;  ///< By an exclusion file, as is the next.
  bool is_hidden_if_photo = false;
  bool is_in_takeout_bin =
      false;  ///< Only its JSON file can show that it is not deleted or locked.

  [[nodiscard]] bool needs_proof() const {
    return known != nullptr && (known->has_proof || known->wants_proof);
  }
  /// They change a stamp, so that the file is judged anew. The lowest bit stays as it is.
  /// Older versions have stored 4 for a narrower rule for photos.
  [[nodiscard]] std::uint32_t exclusion_bits() const {
    return (is_hidden_if_music ? 2U : 0U) | (is_hidden_if_photo ? 8U : 0U) |
           (is_in_takeout_bin ? 16U : 0U);
  }
  /// For `DiskState::sidecars`.
  [[nodiscard]] std::uint32_t sidecars_stamp() const {
    return descriptions ? descriptions->stamp : cue_stamp ^ exclusion_bits();
  }
  [[nodiscard]] std::string path() const { return join_path(folder->path, name); }
  /// The path of its poster or cover. Pictures and playlists have none.
  [[nodiscard]] std::string cover(bool is_video) const;
};

struct Findings {
  std::deque<FoundFolder> folders;  ///< Addresses stay.
  std::deque<FoundFile> files;      ///< Of one folder together, in order of name.
  std::deque<CoverSeen> covers;
  std::vector<ItemId> seen;  ///< The places of the files that need no probing.
  ScanWalked walked;
  PathSet empty_mounts;    ///< Inside the media folder.
  bool is_remote = false;  ///< Some folder can change without inotify reporting it.
};

/// What the runs in one media folder share.
struct WalkContext {
  ScanLedger& ledger;
  FolderWatcher& watcher;
  AppleLibraries& apple;
  bool follow_symlinks = false;
  std::function<bool()> stopped;  ///< Asked for every name.
  FilmLookup* lookup = nullptr;
  std::function<bool(const std::string&)> leads_outside = {};  ///< As in `ScannerOptions`.
  PathSet hung = {};  ///< The drives that must not be touched.
  std::function<void(const std::string&)> before_link = [](const std::string&) {
  };  ///< Told of a link before it is followed.
};

/// Compares the scope of `order`, which must outlive the result, with what is known of it.
[[nodiscard]] Findings walk(const StartScan& order, const WalkContext& context);

/// The state of the open file `fd`, which lies in `folder`.
[[nodiscard]] DiskState disk_state_of(int fd, const FoundFolder& folder);
[[nodiscard]] std::string extension_of_cover(std::string_view path);

}  // namespace hearth::home
