#pragma once

#include "actors/library/entries/library_scope.hpp"
#include "actors/library/entries/slot_index.hpp"
#include "actors/library/entries/text_pool.hpp"
#include "messages/home/catalogue_events.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::home {

/// The cue sheet data of an entry: a disc image has `tracks`, and one of its tracks has `cut`.
struct StoredCue {
  std::vector<CueTrack> tracks;
  CueCut cut;
};

/// A `SeriesFolder` whose texts are in the `TextPool`, so that all its episodes share them.
struct StoredSeries {
  TextId path = {};
  TextId title = {};
  TextId plot = {};
  TextId genre = {};
  std::uint32_t year = 0;
  TextId credits = {};  ///< The series' `FilmCredits`, as encoded by `pack_credits`.
};

struct StoredFilm {
  FilmFacts facts;
  StoredSeries series;
};

/// The details that few entries have, such as subtitles, chapters or a playlist's locations.
struct StoredLists {
  std::vector<Subtitle> subtitles;
  std::vector<std::string> subtitle_paths;
  std::vector<std::string> playlist;
  std::vector<Chapter> chapters = {};
  std::vector<SoundTrack> sounds = {};
  std::vector<Subtitle> picture_subtitles = {};
  PictureTraits picture = {};
  std::unique_ptr<StoredCue> cue = {};
  /// Set for a video whose `VideoRole` is not `none`, such as a film, and for a motion photo.
  std::unique_ptr<StoredFilm> film = {};
};

/// The trivially copyable fields of a `StoredEntry`. A `TextId` names a text in the store's pool.
struct StoredFields {
  ItemId id;
  ItemId parent;
  std::uint16_t name_bytes = 0;
  std::uint16_t title_bytes = 0;
  std::uint16_t keywords_bytes = 0;
  ItemKind kind = ItemKind::container;
  Collection collection = Collection::folder;

  TextId folder = {};
  TextId directory = {};  ///< The path in `folder` without its last component.
  TextId artist = {};
  TextId album = {};
  TextId album_artist = {};
  TextId genre = {};
  TextId tags = {};  ///< A pooled list of the ids of its pooled tags. See `tag_parts`.
  TextId art_path = {};
  TextId art_extension = {};
  TextId mime = {};
  TextId extension = {};
  TextId container = {};
  TextId audio_codec = {};
  TextId video_codec = {};

  std::uint32_t track = 0;
  std::uint32_t disc = 0;
  std::uint32_t year = 0;
  std::uint32_t width = 0;
  std::uint32_t height = 0;
  std::int32_t utc_offset_min = 0;
  std::uint32_t bitrate_kbps = 0;
  std::uint32_t sample_rate_hz = 0;
  std::uint32_t probe_version = 0;
  std::uint32_t sound = 0;
  std::uint32_t proof = 0;
  std::uint16_t video_level = 0;
  std::uint16_t channels = 0;
  std::uint16_t bit_depth = 0;
  std::uint16_t own_tags_bytes = 0;
  bool has_id_of_place = false;  ///< `id == item_id_of(folder, path)`, so `place_id` need not hash.
  std::uint8_t rating = 0;
  bool is_audiobook = false;
  bool has_lyrics = false;
  bool is_compilation = false;
  bool has_taken_at = false;
  bool is_unavailable = false;
  ClockKind clock = ClockKind::unknown;

  ItemVersion version;
  std::int64_t taken_at_s = 0;
  std::int64_t added_at_ms = 0;
  std::uint64_t duration_ms = 0;
  std::uint64_t size = 0;
  std::int64_t mtime_ns = 0;
  std::uint64_t inode = 0;
  std::uint64_t fingerprint = 0;
  DiskState disk;
};

/// The `parent` of a media folder's own entry if the home has only that one. No item has this id,
/// so the folder is in no listing. Its content appears at the root. The value is persisted.
inline constexpr ItemId lone_folder_parent{{0xFF, 0xFF, 0xFF, 0xFF}};

/// A `CatalogueEntry` as it is kept in memory. `CatalogueStore::text` resolves its text ids.
struct StoredEntry : StoredFields {
  std::unique_ptr<char[]> own_texts;   ///< Name, title, keywords and tags. Null in a free slot.
  std::unique_ptr<StoredLists> lists;  ///< Rare details such as subtitles or chapters, or null.

  /// The last component of the path. It is empty for a media folder.
  [[nodiscard]] std::string_view name() const { return {own_texts.get(), name_bytes}; }
  [[nodiscard]] std::string_view title() const {
    return {own_texts.get() + name_bytes, title_bytes};
  }
  [[nodiscard]] std::string_view keywords() const {
    return {own_texts.get() + name_bytes + title_bytes, keywords_bytes};
  }
  /// The tags that are not pooled because they differ for each track, encoded as `PackedTags`.
  [[nodiscard]] std::string_view own_tags() const {
    return {own_texts.get() + name_bytes + title_bytes + keywords_bytes, own_tags_bytes};
  }
  /// Whether it is one audio file that a cue sheet divides. It is playable, but lists show tracks.
  [[nodiscard]] bool is_disc_image() const {
    return lists && lists->cue && !lists->cue->tracks.empty();
  }
  /// Whether it is a track cut from a disc image, and so has no file. See cue_tracks.hpp.
  [[nodiscard]] bool is_cue_track() const { return lists && lists->cue && !is_disc_image(); }
  [[nodiscard]] bool is_playlist() const { return collection == Collection::playlist_file; }
  [[nodiscard]] bool is_folder() const { return kind == ItemKind::container && !is_playlist(); }
  /// Whether it is the only media folder, whose content is listed directly at the root.
  [[nodiscard]] bool is_lone_folder() const { return parent == lone_folder_parent; }
  [[nodiscard]] bool is_media() const { return kind != ItemKind::container && !is_playlist(); }
};

/// EntryTable grows by pages and never moves an entry. A `std::deque` would allocate each entry by
/// itself, which wastes a fifth of the memory.
class EntryTable {
 public:
  void emplace_back() {
    if (page_of(size_) == pages_.size()) {
      pages_.emplace_back().reserve(size_ < small_slots ? small_page_size : page_size);
    }
    pages_.back().emplace_back();
    ++size_;
  }
  [[nodiscard]] std::size_t size() const { return size_; }
  StoredEntry& operator[](Slot slot) { return pages_[page_of(slot)][place_of(slot)]; }
  const StoredEntry& operator[](Slot slot) const { return pages_[page_of(slot)][place_of(slot)]; }

 private:
  static constexpr std::size_t page_size = (std::size_t{256} << 10U) / sizeof(StoredEntry);
  /// The table's first blocks of entries are small, as the simulator holds thousands of libraries.
  static constexpr std::size_t small_page_size = 16;
  static constexpr std::size_t small_pages = 16;
  static constexpr std::size_t small_slots = small_pages * small_page_size;

  static std::size_t page_of(std::size_t slot) {
    return slot < small_slots ? slot / small_page_size
                              : small_pages + ((slot - small_slots) / page_size);
  }
  static std::size_t place_of(std::size_t slot) {
    return slot < small_slots ? slot % small_page_size : (slot - small_slots) % page_size;
  }

  std::vector<std::vector<StoredEntry>> pages_;
  std::size_t size_ = 0;
};

/// What was written to a `CatalogueStore` or erased from it. The lists may have duplicates.
struct StoreChanges {
  std::vector<Slot> slots;
  /// The former (parent, id) of each erased or reparented entry, whose old row must be deleted.
  std::vector<std::pair<ItemId, ItemId>> vacated;
  std::vector<ItemId> gone;
  std::vector<ItemId> rejected;
  std::vector<Slot> availability;  ///< The entries whose `is_unavailable` changed.
};

/// CatalogueStore holds the state of the catalogue compactly and decides nothing. It has one entry
/// for each file, folder and cue track, and records of deleted (gone) items and of rejected files.
/// An entry keeps its slot until the entry is erased, even if it moves to another path. The next
/// `put` may reuse an erased slot for another item, so whoever keeps slots must learn of every
/// change.
///
/// For that purpose the store notes each write in a `StoreChanges`. Its writer calls `take_changes`
/// after each step and hands the result to `CatalogueLog` and `CatalogueIndex`.
class CatalogueStore {
 public:
  /// Adds the entry, or replaces the one with the same id in its slot, and returns the slot. Paths
  /// are not checked, so two entries may have the same folder and path for a while.
  Slot put(const CatalogueEntry& entry);
  void erase(const ItemId& id);
  void put_gone(const GoneItem& gone);
  void erase_gone(const ItemId& id);
  void put_rejected(const FileRejected& rejected);
  void erase_rejected(const ItemId& id);
  [[nodiscard]] StoreChanges take_changes() { return std::exchange(changes_, {}); }

  /// Lookups return `no_slot` if there is no such entry.
  [[nodiscard]] Slot find(const ItemId& id) const;
  [[nodiscard]] Slot find(std::string_view folder, std::string_view path) const;
  /// The entries directly in the folder `parent`, in no particular order. A zero id is the root.
  [[nodiscard]] std::vector<Slot> children(const ItemId& parent) const;
  /// The id to pass to `children` for `folder`: its own, or zero if it is the only media folder.
  [[nodiscard]] ItemId parent_within(const ItemId& folder) const {
    const auto slot = find(folder);
    return slot != no_slot && at(slot).is_lone_folder() ? ItemId{} : folder;
  }
  /// The entries of every media folder that are in `directory` or below it, in no particular order.
  [[nodiscard]] std::vector<Slot> below(std::string_view directory) const;
  /// All slots that are in use, ascending.
  [[nodiscard]] std::vector<Slot> slots() const;
  [[nodiscard]] Slot slot_count() const { return static_cast<Slot>(entries_.size()); }
  [[nodiscard]] bool is_used(Slot slot) const { return entries_[slot].own_texts != nullptr; }
  [[nodiscard]] std::size_t size() const { return entries_.size() - free_.size(); }

  [[nodiscard]] const StoredEntry& at(Slot slot) const { return entries_[slot]; }
  [[nodiscard]] const std::string& text(TextId id) const { return texts_[id]; }
  [[nodiscard]] std::uint32_t hash_of(TextId id) const { return texts_.hash_of(id); }
  [[nodiscard]] std::string path(Slot slot) const;
  /// The id hashed from the entry's current path. It differs from its real id after a move.
  [[nodiscard]] ItemId place_id(Slot slot) const;
  [[nodiscard]] TextTags tags(Slot slot) const;
  /// The `TextPool` ids of the entry's pooled tags, each text a `PackedTags`. The first holds all
  /// album-level tags. Each other holds one tag, such as a composer, that many tracks may share.
  [[nodiscard]] TextIds tag_parts(const StoredEntry& entry) const { return {text(entry.tags)}; }
  [[nodiscard]] std::string_view album_tags(const StoredEntry& entry) const {
    return entry.tags == TextId::empty ? std::string_view() : text(tag_parts(entry)[0]);
  }
  /// Empty if the entry has no such text tag.
  [[nodiscard]] std::string_view tag(Slot slot, std::string_view name) const;
  [[nodiscard]] Item item(Slot slot) const;
  [[nodiscard]] CatalogueEntry entry(Slot slot) const;
  [[nodiscard]] bool is_in(const LibraryScope& scope, Slot slot) const;

  [[nodiscard]] const std::map<ItemId, GoneItem>& gone() const { return gone_; }
  [[nodiscard]] const std::map<ItemId, FileRejected>& rejected() const { return rejected_; }

  /// Flags an entry whose file cannot be reached. The flag is not logged, and a move clears it.
  void set_unavailable(Slot slot, bool is_unavailable) {
    if (std::exchange(entries_[slot].is_unavailable, is_unavailable) != is_unavailable) {
      changes_.availability.push_back(slot);
      unavailable_ = is_unavailable ? unavailable_ + 1 : unavailable_ - 1;
    }
  }
  [[nodiscard]] bool is_unavailable(Slot slot) const { return entries_[slot].is_unavailable; }
  [[nodiscard]] bool has_unavailable() const { return unavailable_ != 0; }
  /// Whether each entry is found by its id, and the unavailable ones are counted. It walks them
  /// all.
  [[nodiscard]] bool is_consistent() const;

 private:
  friend struct ImageMembers;

  [[nodiscard]] StoredEntry compact(const CatalogueEntry& entry);
  [[nodiscard]] TextId hold_tags(const TextTags& tags, std::string& own_tags);
  [[nodiscard]] bool has_directory(TextId directory) const;
  [[nodiscard]] std::vector<TextId>::const_iterator first_directory(std::string_view from) const;
  void unlink(Slot slot);

  EntryTable entries_;
  std::vector<Slot> free_;
  Slot last_put_ = no_slot;  ///< The entry written last. The next usually shares most of its texts.
  TextPool texts_;
  SlotIndex by_id_;
  SlotIndex by_place_;
  SlotIndex by_parent_;
  SlotIndex by_directory_;
  std::vector<TextId> directories_;  ///< The directories that hold entries, sorted by their text.
  std::size_t unavailable_ = 0;
  std::map<ItemId, GoneItem> gone_;
  std::map<ItemId, FileRejected> rejected_;
  StoreChanges changes_;
};

[[nodiscard]] std::size_t id_hash(BytesView id);

}  // namespace hearth::home
