#include "actors/library/entries/catalogue_store.hpp"

#include "actors/library/entries/item_id.hpp"
#include "actors/library/names/packed_credits.hpp"
#include "actors/library/names/packed_tags.hpp"
#include "actors/library/names/text_folding.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <limits>

namespace hearth::home {

namespace {

constexpr std::array pooled_texts{
    &StoredEntry::folder,      &StoredEntry::directory,    &StoredEntry::artist,
    &StoredEntry::album,       &StoredEntry::album_artist, &StoredEntry::genre,
    &StoredEntry::tags,        &StoredEntry::art_path,     &StoredEntry::art_extension,
    &StoredEntry::mime,        &StoredEntry::extension,    &StoredEntry::container,
    &StoredEntry::audio_codec, &StoredEntry::video_codec};

template <class AnyItem, class Visit>
void visit_item_fields(AnyItem& item, const Visit& visit) {
  visit(&StoredEntry::id, item.id);
  visit(&StoredEntry::parent, item.parent);
  visit(&StoredEntry::kind, item.kind);
  visit(&StoredEntry::collection, item.collection);
  visit(&StoredEntry::artist, item.artist);
  visit(&StoredEntry::album, item.album);
  visit(&StoredEntry::art_extension, item.art_extension);
  visit(&StoredEntry::mime, item.mime);
  visit(&StoredEntry::extension, item.extension);
  visit(&StoredEntry::track, item.track);
  visit(&StoredEntry::width, item.width);
  visit(&StoredEntry::height, item.height);
  visit(&StoredEntry::version, item.version);
  visit(&StoredEntry::added_at_ms, item.added_at_ms);
  visit(&StoredEntry::duration_ms, item.duration_ms);
  visit(&StoredEntry::size, item.size);
  visit(&StoredEntry::album_artist, item.details.album_artist);
  visit(&StoredEntry::genre, item.details.genre);
  visit(&StoredEntry::container, item.details.container);
  visit(&StoredEntry::audio_codec, item.details.audio_codec);
  visit(&StoredEntry::video_codec, item.details.video_codec);
  visit(&StoredEntry::disc, item.details.disc);
  visit(&StoredEntry::year, item.details.year);
  visit(&StoredEntry::utc_offset_min, item.details.utc_offset_min);
  visit(&StoredEntry::video_level, item.details.video_level);
  visit(&StoredEntry::bitrate_kbps, item.details.bitrate_kbps);
  visit(&StoredEntry::sample_rate_hz, item.details.sample_rate_hz);
  visit(&StoredEntry::channels, item.details.channels);
  visit(&StoredEntry::bit_depth, item.details.bit_depth);
  visit(&StoredEntry::is_compilation, item.details.is_compilation);
  visit(&StoredEntry::is_audiobook, item.details.is_audiobook);
  visit(&StoredEntry::has_lyrics, item.details.has_lyrics);
  visit(&StoredEntry::rating, item.details.rating);
  visit(&StoredEntry::clock, item.details.clock);
}

template <class AnyEntry, class Visit>
void visit_entry_fields(AnyEntry& entry, const Visit& visit) {
  visit(&StoredEntry::folder, entry.folder);
  visit(&StoredEntry::art_path, entry.art_path);
  visit(&StoredEntry::mtime_ns, entry.mtime_ns);
  visit(&StoredEntry::inode, entry.inode);
  visit(&StoredEntry::probe_version, entry.probe_version);
  visit(&StoredEntry::fingerprint, entry.fingerprint);
  visit(&StoredEntry::disk, entry.disk);
  visit(&StoredEntry::sound, entry.sound);
  visit(&StoredEntry::proof, entry.proof);
}

struct FieldPacker {
  StoredEntry& to;
  const StoredEntry& similar;
  TextPool& texts;

  void operator()(TextId StoredFields::*member, std::string_view text) const {
    to.*member = texts.hold(text, similar.*member);
  }
  template <class Value>
  void operator()(Value StoredFields::*member, const Value& value) const {
    to.*member = value;
  }
  void operator()(std::uint16_t StoredFields::*member, std::uint32_t value) const {
    to.*member = static_cast<std::uint16_t>(value);
  }
};

struct FieldUnpacker {
  const StoredEntry& from;
  const TextPool& texts;

  void operator()(TextId StoredFields::*member, std::string& text) const {
    text = texts[from.*member];
  }
  template <class Value>
  void operator()(Value StoredFields::*member, Value& value) const {
    value = from.*member;
  }
  void operator()(std::uint16_t StoredFields::*member, std::uint32_t& value) const {
    value = from.*member;
  }
};

std::size_t place_hash(std::string_view folder, std::string_view path) {
  const std::hash<std::string_view> hash;
  return hash(folder) * 31 + hash(path);
}

/// Clamps the length to 16 bits. The codec's limits on names and tags are far lower.
std::uint16_t own_text_bytes(std::string_view text) {
  return static_cast<std::uint16_t>(
      std::min<std::size_t>(text.size(), std::numeric_limits<std::uint16_t>::max()));
}

}  // namespace

std::size_t id_hash(BytesView id) {
  return std::hash<std::string_view>{}({reinterpret_cast<const char*>(id.data()), id.size()});
}

TextId CatalogueStore::hold_tags(const TextTags& tags, std::string& own_tags) {
  const auto similar = last_put_ == no_slot ? TextIds() : tag_parts(entries_[last_put_]);
  const auto guess = [&similar](std::size_t at) {
    return at < similar.size() ? similar[at] : TextId::empty;
  };
  std::string of_album;
  std::string others;
  std::string one;
  for (const auto& [name, value] : tags) {
    const auto* row = text_tag_named(name);
    if (row != nullptr && row->level != TagLevel::shared) {
      PackedTags::append(row->level == TagLevel::track ? own_tags : of_album, {row, name, value});
    } else {
      one.clear();
      PackedTags::append(one, {row, name, value});
      TextIds::append(others, texts_.hold(one, guess(1 + TextIds{others}.size())));
    }
  }
  if (of_album.empty() && others.empty()) {
    return TextId::empty;
  }
  std::string parts;
  TextIds::append(parts, texts_.hold(of_album, guess(0)));
  return texts_.hold(parts.append(others));
}

StoredEntry CatalogueStore::compact(const CatalogueEntry& entry) {
  const auto& item = entry.item;
  const auto [directory, name] = split_path(entry.path);
  StoredEntry stored;
  const FieldPacker packer{stored, last_put_ == no_slot ? stored : entries_[last_put_], texts_};
  visit_item_fields(item, packer);
  visit_entry_fields(entry, packer);
  packer(&StoredEntry::directory, directory);
  std::string own_tags;
  stored.tags = hold_tags(item.details.tags, own_tags);
  stored.has_id_of_place = item.id == item_id_of(entry.folder, entry.path);
  stored.has_taken_at = item.taken_at_s.has_value();
  stored.taken_at_s = item.taken_at_s.value_or(0);

  stored.name_bytes = own_text_bytes(name);
  stored.title_bytes = own_text_bytes(item.title);
  stored.keywords_bytes = own_text_bytes(entry.keywords);
  stored.own_tags_bytes = own_text_bytes(own_tags);
  stored.own_texts = std::make_unique<char[]>(name.size() + item.title.size() +
                                              entry.keywords.size() + own_tags.size());
  auto* end = std::copy_n(name.data(), stored.name_bytes, stored.own_texts.get());
  end = std::copy_n(item.title.data(), stored.title_bytes, end);
  end = std::copy_n(entry.keywords.data(), stored.keywords_bytes, end);
  std::copy_n(own_tags.data(), stored.own_tags_bytes, end);

  if (!item.details.subtitles.empty() || !entry.subtitle_paths.empty() || !entry.playlist.empty()) {
    stored.lists = std::make_unique<StoredLists>(
        StoredLists{item.details.subtitles, entry.subtitle_paths, entry.playlist});
  }
  if (!item.details.chapters.empty()) {
    if (!stored.lists) {
      stored.lists = std::make_unique<StoredLists>();
    }
    stored.lists->chapters = item.details.chapters;
  }
  if (item.details.picture != PictureTraits{} || !item.details.sounds.empty()) {
    if (!stored.lists) {
      stored.lists = std::make_unique<StoredLists>();
    }
    stored.lists->sounds = item.details.sounds;
    stored.lists->picture_subtitles = item.details.picture_subtitles;
    stored.lists->picture = item.details.picture;
  }
  if (!entry.cue.tracks.empty() || !entry.cut.image.is_zero()) {
    if (!stored.lists) {
      stored.lists = std::make_unique<StoredLists>();
    }
    stored.lists->cue = std::make_unique<StoredCue>(StoredCue{entry.cue.tracks, entry.cut});
  }
  if ((item.kind == ItemKind::video && item.details.film.role != VideoRole::none) ||
      item.details.film.motion.size != 0) {
    if (!stored.lists) {
      stored.lists = std::make_unique<StoredLists>();
    }
    const auto& series = entry.series;
    const auto hold = [this](const std::string& text) { return texts_.hold(text, {}); };
    stored.lists->film = std::make_unique<StoredFilm>(
        StoredFilm{item.details.film,
                   {hold(series.path), hold(series.title), hold(series.plot), hold(series.genre),
                    series.year, hold(pack_credits(series.credits))}});
  }
  return stored;
}

Slot CatalogueStore::put(const CatalogueEntry& entry) {
  auto stored = compact(entry);
  auto slot = find(stored.id);
  if (slot == no_slot) {
    slot = take_slot(entries_, free_);
  } else {
    if (entries_[slot].parent != stored.parent) {
      changes_.vacated.emplace_back(entries_[slot].parent, stored.id);
    }
    stored.is_unavailable = is_unavailable(slot) && find(entry.folder, entry.path) == slot;
    unlink(slot);
  }
  by_id_.insert(id_hash(stored.id.view()), slot);
  by_parent_.insert(id_hash(stored.parent.view()), slot);
  by_place_.insert(place_hash(entry.folder, entry.path), slot);
  if (!has_directory(stored.directory)) {
    directories_.insert(first_directory(text(stored.directory)), stored.directory);
  }
  by_directory_.insert(static_cast<std::size_t>(stored.directory), slot);
  unavailable_ += stored.is_unavailable ? 1U : 0U;
  entries_[slot] = std::move(stored);
  changes_.slots.push_back(slot);
  last_put_ = slot;
  return slot;
}

void CatalogueStore::erase(const ItemId& id) {
  const auto slot = find(id);
  if (slot == no_slot) {
    return;
  }
  changes_.slots.push_back(slot);
  changes_.vacated.emplace_back(entries_[slot].parent, id);
  unlink(slot);
  entries_[slot] = {};
  free_.push_back(slot);
}

void CatalogueStore::unlink(Slot slot) {
  by_id_.erase(slot);
  by_parent_.erase(slot);
  by_place_.erase(slot);
  by_directory_.erase(slot);
  if (const auto directory = entries_[slot].directory; !has_directory(directory)) {
    directories_.erase(first_directory(text(directory)));
  }
  unavailable_ -= is_unavailable(slot) ? 1U : 0U;
  const auto parts = tag_parts(entries_[slot]);
  for (std::size_t at = 0; at < parts.size(); ++at) {
    texts_.release(parts[at]);
  }
  for (const auto member : pooled_texts) {
    texts_.release(entries_[slot].*member);
  }
  if (const auto& lists = entries_[slot].lists; lists && lists->film) {
    const auto& series = lists->film->series;
    for (const auto held : {series.path, series.title, series.plot, series.genre, series.credits}) {
      texts_.release(held);
    }
  }
}

void CatalogueStore::put_gone(const GoneItem& gone) {
  gone_.insert_or_assign(gone.item, gone);
  changes_.gone.push_back(gone.item);
}

void CatalogueStore::erase_gone(const ItemId& id) {
  if (const auto erased = gone_.extract(id)) {
    changes_.gone.push_back(erased.key());
  }
}

void CatalogueStore::put_rejected(const FileRejected& rejected) {
  rejected_.insert_or_assign(rejected.item, rejected);
  changes_.rejected.push_back(rejected.item);
}

void CatalogueStore::erase_rejected(const ItemId& id) {
  if (const auto erased = rejected_.extract(id)) {
    changes_.rejected.push_back(erased.key());
  }
}

bool CatalogueStore::is_consistent() const {
  std::size_t found = 0;
  std::size_t unavailable = 0;
  for (Slot slot = 0; slot < slot_count(); ++slot) {
    found += find(entries_[slot].id) == slot ? 1U : 0U;
    unavailable += is_unavailable(slot) ? 1U : 0U;
  }
  return found == size() && unavailable == unavailable_;
}

Slot CatalogueStore::find(const ItemId& id) const {
  return by_id_.find(id_hash(id.view()), [&](Slot slot) { return entries_[slot].id == id; });
}

Slot CatalogueStore::find(std::string_view folder, std::string_view path) const {
  const auto parts = split_path(path);
  return by_place_.find(place_hash(folder, path), [&](Slot slot) {
    const auto& stored = entries_[slot];
    return stored.name() == parts.second && text(stored.directory) == parts.first &&
           text(stored.folder) == folder && !stored.is_cue_track();
  });
}

std::vector<Slot> CatalogueStore::children(const ItemId& parent) const {
  return by_parent_.find_all(id_hash(parent.view()),
                             [&](Slot slot) { return entries_[slot].parent == parent; });
}

bool CatalogueStore::has_directory(TextId directory) const {
  return by_directory_.find(static_cast<std::size_t>(directory), [](Slot) { return true; }) !=
         no_slot;
}

std::vector<TextId>::const_iterator CatalogueStore::first_directory(std::string_view from) const {
  return std::partition_point(directories_.begin(), directories_.end(),
                              [&](TextId each) { return text(each) < from; });
}

std::vector<Slot> CatalogueStore::below(std::string_view directory) const {
  std::vector<Slot> found;
  for (auto at = first_directory(directory);
       at != directories_.end() && text(*at).starts_with(directory); ++at) {
    if (directory.empty() || text(*at) == directory || text(*at)[directory.size()] == '/') {
      const auto own =
          by_directory_.find_all(static_cast<std::size_t>(*at), [](Slot) { return true; });
      found.insert(found.end(), own.begin(), own.end());
    }
  }
  return found;
}

std::vector<Slot> CatalogueStore::slots() const {
  std::vector<Slot> used;
  used.reserve(size());
  for (Slot slot = 0; slot < slot_count(); ++slot) {
    if (is_used(slot)) {
      used.push_back(slot);
    }
  }
  return used;
}

std::string CatalogueStore::path(Slot slot) const {
  auto joined = text(entries_[slot].directory);
  joined.append(joined.empty() ? "" : "/").append(entries_[slot].name());
  return joined;
}

ItemId CatalogueStore::place_id(Slot slot) const {
  const auto& stored = entries_[slot];
  return stored.has_id_of_place ? stored.id : item_id_of(text(stored.folder), path(slot));
}

TextTags CatalogueStore::tags(Slot slot) const {
  const auto& stored = entries_[slot];
  const auto parts = tag_parts(stored);
  std::vector<PackedTags::Tag> found;
  found.reserve(parts.size() == 0 ? 0 : std::size(text_tags) / 2);
  for (std::size_t at = 0; at <= parts.size(); ++at) {
    for (PackedTags packed(at < parts.size() ? text(parts[at]) : stored.own_tags());
         packed.has_next();) {
      found.push_back(packed.next());
    }
  }
  // `text_tags` is sorted by name, so after this sort each map insertion takes one comparison.
  std::ranges::sort(found, std::less(), &PackedTags::Tag::row);
  TextTags tags;
  for (const auto& each : found) {
    tags.emplace_hint(tags.end(), each.name, each.value);
  }
  return tags;
}

std::string_view CatalogueStore::tag(Slot slot, std::string_view name) const {
  const auto value_in = [name](std::string_view part) {
    for (PackedTags packed(part); packed.has_next();) {
      if (const auto each = packed.next(); each.name == name) {
        return each.value;
      }
    }
    return std::string_view();
  };
  const auto& stored = entries_[slot];
  const auto* row = text_tag_named(name);
  if (row != nullptr && row->level != TagLevel::shared) {
    return value_in(row->level == TagLevel::track ? stored.own_tags() : album_tags(stored));
  }
  std::string_view value;
  const auto parts = tag_parts(stored);
  for (std::size_t at = 1; at < parts.size() && value.empty(); ++at) {
    value = value_in(text(parts[at]));
  }
  return value;
}

Item CatalogueStore::item(Slot slot) const {
  const auto& stored = entries_[slot];
  Item whole;
  visit_item_fields(whole, FieldUnpacker{stored, texts_});
  whole.title = stored.title();
  whole.details.tags = tags(slot);
  if (stored.has_taken_at) {
    whole.taken_at_s = stored.taken_at_s;
  }
  if (stored.lists) {
    whole.details.subtitles = stored.lists->subtitles;
    whole.details.sounds = stored.lists->sounds;
    whole.details.picture_subtitles = stored.lists->picture_subtitles;
    whole.details.picture = stored.lists->picture;
    whole.details.chapters = stored.lists->chapters;
  }
  if (stored.lists && stored.lists->film) {
    whole.details.film = stored.lists->film->facts;
  }
  return whole;
}

CatalogueEntry CatalogueStore::entry(Slot slot) const {
  const auto& stored = entries_[slot];
  CatalogueEntry whole;
  visit_entry_fields(whole, FieldUnpacker{stored, texts_});
  whole.item = item(slot);
  whole.path = path(slot);
  whole.keywords = stored.keywords();
  if (stored.lists) {
    whole.subtitle_paths = stored.lists->subtitle_paths;
    whole.playlist = stored.lists->playlist;
    if (const auto& cue = stored.lists->cue) {
      whole.cue.tracks = cue->tracks;
      whole.cut = cue->cut;
    }
  }
  if (stored.lists && stored.lists->film) {
    const auto& series = stored.lists->film->series;
    whole.series = {text(series.path), text(series.title), series.year,
                    text(series.plot), text(series.genre), unpack_credits(text(series.credits))};
  }
  return whole;
}

bool CatalogueStore::is_in(const LibraryScope& scope, Slot slot) const {
  if (scope.places().empty()) {
    return scope.is_all();
  }
  const auto& stored = entries_[slot];
  // A place is a folder, or one file of a link that withholds others beside it.
  const auto is_place = [&](const LibraryPlace& place) {
    return place.path.ends_with(stored.name()) && place.folder == text(stored.folder) &&
           place.path == path(slot);
  };
  return scope.contains(text(stored.folder), text(stored.directory)) ||
         std::ranges::any_of(scope.places(), is_place);
}

}  // namespace hearth::home
