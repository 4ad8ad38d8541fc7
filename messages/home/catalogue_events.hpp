#pragma once
// What a home stores of its library.

#include "messages/home/cue_sheet.hpp"
#include "messages/home/home_messages.hpp"

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

namespace hearth::home {

/// What the file system says about a file or folder, beyond its size, mtime and inode.
struct DiskState {
  std::int64_t ctime_ns = 0;
  /// Stays the same when the file is renamed. An odd key comes from the inode and its birth time,
  /// and is unique. An even key is a substitute that copies may share. Zero: unknown.
  std::uint64_t key = 0;
  /// The length of the absolute path of the innermost mount point that holds the file, if that is
  /// the media folder or lies in it. Otherwise zero.
  std::uint16_t mount_bytes = 0;
  bool is_linked = false;  ///< The path leads through a symlinked folder.
  std::uint8_t links = 0;  ///< A file's count of hard links, up to 255. Zero if it has only one.
  /// A hash of the state of the NFO, XMP, JSON and exclusion files that bear on a file.
  std::uint32_t sidecars = 0;
  friend bool operator==(const DiskState&, const DiskState&) = default;
};

/// Whether a `DiskState::key` comes from an inode, so that no other file has it.
[[nodiscard]] constexpr bool is_inode_key(std::uint64_t key) {
  return key % 2 == 1;
}

/// An item as the home remembers it: what clients see, and where the bytes are.
struct CatalogueEntry {
  Item item;
  std::string folder;  ///< Absolute path of the media folder.
  std::string path;    ///< Of the file or folder in it, no leading slash.
  std::int64_t mtime_ns = 0;
  std::uint64_t inode = 0;
  std::string art_path;  ///< Of a folder cover in `folder`; empty: embedded, if the item has art.
  std::string keywords = {};  ///< The text of all other tags, for search.
  /// In `folder`: the IDX and the SUB file of each VobSub, and then one for each external text.
  std::vector<std::string> subtitle_paths = {};
  /// The locations in a playlist file, as it states them.
  std::vector<std::string> playlist = {};
  std::uint32_t probe_version = 0;  ///< Of the prober that read the file.
  std::uint64_t fingerprint = 0;    ///< Of the content, to recognise a moved file.
  DiskState disk = {};
  std::uint32_t sound = 0;  ///< A hash of some of its audio, which retagging keeps. Zero: unknown.
  /// A hash that new metadata keeps and that other content does not share, by which a link follows
  /// its file. Zero: unknown. A photo gets it only when a link or an album needs it.
  std::uint32_t proof = 0;
  SeriesFolder series = {};
  CueSheet cue = {};  ///< Of a disc image.
  CueCut cut = {};    ///< Of a track of a disc image. Such an entry is derived, and never stored.
  friend bool operator==(const CatalogueEntry&, const CatalogueEntry&) = default;
};

struct ItemAdded {
  CatalogueEntry entry;
  friend bool operator==(const ItemAdded&, const ItemAdded&) = default;
};
struct ItemChanged {
  CatalogueEntry entry;
  friend bool operator==(const ItemChanged&, const ItemChanged&) = default;
};
struct ItemRemoved {
  ItemId item;
  friend bool operator==(const ItemRemoved&, const ItemRemoved&) = default;
};
/// A file that no prober can open, or that another program hides. It is not tried again before it
/// changes. It is no item; an item that it was before is removed first. `ItemRemoved` ends this.
struct FileRejected {
  ItemId item;  ///< That it would be.
  std::uint64_t size = 0;
  std::int64_t mtime_ns = 0;
  std::uint64_t inode = 0;
  std::string folder = {};  ///< Empty in records of earlier versions.
  std::string path = {};
  std::int64_t ctime_ns = 0;
  std::uint32_t probe_version = 0;
  /// The `DiskState::sidecars` under which the file is hidden. Zero: it cannot be opened.
  std::uint32_t hidden_stamp = 0;
  friend bool operator==(const FileRejected&, const FileRejected&) = default;
};
/// Stream "catalogue".
using CatalogueEvent = std::variant<ItemAdded, ItemChanged, ItemRemoved, FileRejected>;

/// The hashes by which a file or folder is recognised when it appears again. Zero: unknown.
struct ItemTrace {
  std::uint64_t place = 0;
  std::uint64_t name = 0;
  std::uint64_t key = 0;      ///< `DiskState::key`.
  std::uint64_t content = 0;  ///< Zero for a folder.
  friend bool operator==(const ItemTrace&, const ItemTrace&) = default;
};

/// An id once given whose file is not there. It keeps its first date for the day it comes back.
struct GoneItem {
  ItemId item;
  std::int64_t added_at_ms = 0;
  ItemTrace trace = {};
  std::uint64_t recording = 0;  ///< A hash that another copy of it would have too. Zero: none.
  friend bool operator==(const GoneItem&, const GoneItem&) = default;
};

/// What the events of the stream "catalogue" add up to; each list sorted by id.
struct CatalogueSnapshot {
  /// Of `encode`'s result; `decode` refuses more. About half a million items.
  static constexpr std::size_t encoded_bytes_max = std::size_t{256} << 20U;
  std::vector<CatalogueEntry> entries;
  std::vector<GoneItem> gone;
  std::vector<FileRejected> rejected;
  friend bool operator==(const CatalogueSnapshot&, const CatalogueSnapshot&) = default;
};

/// Of a list in a snapshot. The smallest element takes 32 bytes: a snapshot that is not too large
/// has no list that is too long, and memory stays in proportion to what was read.
inline constexpr std::size_t snapshot_list_max = CatalogueSnapshot::encoded_bytes_max / 32;

}  // namespace hearth::home
