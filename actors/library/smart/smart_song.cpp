#include "actors/library/smart/smart_song.hpp"

#include "actors/library/entries/list_key.hpp"
#include "actors/library/entries/music_tags.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/marks/cleared_plays.hpp"
#include "actors/library/names/catalogue_order.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>

namespace hearth::home {

namespace {

/// Taggers write the date of a reissue as "date". If "originaldate" is not later and "releasedate"
/// is absent, Navidrome uses "date" as the release date, and "originaldate" as the song's date.
std::string date_tag_of(const SmartSong& song, std::string_view name) {
  const auto& store = song.items.store();
  std::string date(store.tag(song.slot, "date"));
  if (const auto year = store.at(song.slot).year; date.empty() && year != 0) {
    date = std::to_string(year);  // A date that is only a year is not stored as a tag.
  }
  if (song.defaults == SmartDefaults::navidrome) {
    const auto original = store.tag(song.slot, "originaldate");
    if (!original.empty() && date >= original && store.tag(song.slot, "releasedate").empty()) {
      return name == "releasedate" ? date : std::string(original);
    }
  }
  return name == "date" ? date : std::string(store.tag(song.slot, name));
}

std::string tag_text_of(const SmartSong& song, std::string_view name) {
  return name.ends_with("date") ? date_tag_of(song, name)
                                : std::string(song.items.store().tag(song.slot, name));
}

std::optional<double> tag_number_of(const SmartSong& song, const SmartField& field) {
  const auto text = tag_text_of(song, field.tag);
  if (field.type == SmartType::date) {
    const auto date = SmartDate::parse(text);
    return date ? std::optional(date->rank()) : std::nullopt;
  }
  const bool is_gain = field.tag.starts_with("replaygain");
  double value = 0;
  const auto read = std::from_chars(text.data() + (text.starts_with('+') ? 1 : 0),
                                    text.data() + text.size(), value);
  if (read.ec == std::errc() && std::abs(value) < UINT32_MAX) {
    const auto whole =
        song.defaults == SmartDefaults::hearth ? std::trunc(value) : std::round(value);
    return is_gain ? value : whole;
  }
  const bool is_zero_by_default =
      !is_gain && (field.tag != "bpm" || song.defaults == SmartDefaults::hearth);
  return is_zero_by_default ? std::optional(0.0) : std::nullopt;
}

SmartTotals marked_totals(const PersonalData& personal, const ItemId& id) {
  const auto found = personal.marks().find(id);
  if (found == personal.marks().end()) {
    return {};
  }
  const auto* stamp =
      found->second.rating == 0 ? nullptr : personal.stamps().find(MarkAspect::rating, id);
  auto marks = found->second;
  marks.played_at_ms = shown_play_time(personal, marks.played_at_ms);
  return {marks, stamp == nullptr ? 0 : stamp->at_ms};
}

/// Includes the marks that the song got under another of its names.
SmartTotals marked_song(const IndexedView& items, Slot song) {
  const auto& personal = items.view().personal();
  auto totals = marked_totals(personal, items.store().at(song).id);
  for (const auto name : items.index().cards().hard_links().names_of(song)) {
    const auto other = marked_totals(personal, items.store().at(name).id);
    merge_marks(totals.marks, other.marks,
                std::max(totals.marks.play_count, other.marks.play_count));
    totals.rated_at_ms = std::max(totals.rated_at_ms, other.rated_at_ms);
  }
  return totals;
}

void add_file_to(SmartTotals& totals, const StoredEntry& song) {
  totals.added_at_ms =
      totals.songs++ == 0 ? song.added_at_ms : std::min(totals.added_at_ms, song.added_at_ms);
  totals.modified_at_ms = std::max(totals.modified_at_ms, song.mtime_ns / 1'000'000);
  totals.duration_ms += song.duration_ms;
  totals.size += song.size;
}

void add_song_to(SmartTotals& totals, const IndexedView& items, Slot slot) {
  const auto& song = items.store().at(slot);
  add_file_to(totals, song);
  if (const auto own = marked_song(items, slot).marks; own.play_count != 0) {
    totals.marks.play_count += std::min(own.play_count, UINT32_MAX - totals.marks.play_count);
    totals.marks.played_at_ms = std::max(totals.marks.played_at_ms, own.played_at_ms);
  }
}

std::vector<std::string_view> performers_of(const CatalogueStore& store, Slot song) {
  return performers_in(store.text(store.at(song).artist), store.tag(song, "artists"));
}

SmartTotals album_totals(const SmartSong& song) {
  const auto& items = song.items;
  const auto id = items.index().album_of(song.slot);
  const auto [known, is_new] = song.groups.try_emplace(id);
  if (is_new && !id.is_zero()) {
    known->second = marked_totals(items.view().personal(), id);
    for (const auto file : items.groups().files(items.groups().group_of(song.slot))) {
      add_song_to(known->second, items, file);
    }
  }
  return known->second;
}

SmartTotals artist_totals(const SmartSong& song) {
  const auto& items = song.items;
  const auto& groups = items.groups();
  const auto names = performers_of(items.store(), song.slot);
  if (names.empty()) {
    return {};
  }
  const auto ids = split_tag(items.store().tag(song.slot, "musicbrainz_artistid"), {";", "/"});
  const auto id =
      groups.artist_id({.name = std::string(names.front()),
                        .musicbrainz_id = std::string(ids.size() == names.size() ? ids[0] : "")});
  const auto [known, is_new] = song.groups.try_emplace(id);
  const auto artist = is_new ? groups.find(id) : no_slot;
  if (artist == no_slot) {
    return known->second;
  }
  known->second = marked_totals(items.view().personal(), id);
  const auto name = tag_key(names.front());
  for (const auto& [album, link] : groups.at(artist).albums) {
    for (const auto file : groups.files(album)) {
      if (std::ranges::count(performers_of(items.store(), file), name, tag_key) != 0) {
        add_song_to(known->second, items, file);
      }
    }
  }
  return known->second;
}

SmartTotals totals_of(const SmartSong& song, const SmartField& field) {
  if (field.subject != SmartSubject::song) {
    return field.subject == SmartSubject::album ? album_totals(song) : artist_totals(song);
  }
  const auto& entry = song.items.store().at(song.slot);
  auto totals =
      field.basis == SmartBasis::marks ? marked_song(song.items, song.slot) : SmartTotals{};
  totals.marks.rating = totals.marks.is_rated ? totals.marks.rating : entry.rating;
  add_file_to(totals, entry);
  return totals;
}

std::optional<double> total_number_of(const SmartSong& song, const SmartField& field) {
  const auto date = [](std::int64_t ms) {
    return ms == 0 ? std::nullopt : std::optional(static_cast<double>(ms));
  };
  const auto totals = totals_of(song, field);
  const auto seconds = static_cast<double>(totals.duration_ms) / 1000;
  switch (field.source) {
    case SmartSource::duration:
      return song.defaults == SmartDefaults::hearth ? std::round(seconds) : seconds;
    case SmartSource::size: return static_cast<double>(totals.size);
    case SmartSource::song_count: return totals.songs;
    case SmartSource::added: return date(totals.added_at_ms);
    case SmartSource::modified: return date(totals.modified_at_ms);
    case SmartSource::loved: return totals.marks.favourite_at_ms != 0 ? 1 : 0;
    case SmartSource::loved_at: return date(totals.marks.favourite_at_ms);
    case SmartSource::played_at: return date(totals.marks.played_at_ms);
    case SmartSource::play_count: return totals.marks.play_count;
    case SmartSource::rated_at: return date(totals.rated_at_ms);
    default: return totals.marks.rating;
  }
}

}  // namespace

std::string SmartSong::text(const SmartField& field) const {
  const auto& store = items.store();
  const auto& song = store.at(slot);
  if (field.type == SmartType::number) {
    const auto value = number(field);
    return value ? std::to_string(std::llround(*value)) : "";
  }
  const auto named = [this](const std::string& name, const char* unknown) {
    return name.empty() && defaults == SmartDefaults::navidrome ? std::string(unknown) : name;
  };
  switch (field.source) {
    case SmartSource::title: return std::string(song.title());
    case SmartSource::artist: return named(store.text(song.artist), "[Unknown Artist]");
    case SmartSource::album: return named(store.text(song.album), "[Unknown Album]");
    case SmartSource::album_artist: return std::string(items.index().album_artist_of(store, slot));
    case SmartSource::genre: return store.text(song.genre);
    case SmartSource::path: return path_in_scope(items.view(), slot);
    case SmartSource::extension: return store.text(song.extension);
    case SmartSource::codec: return store.text(song.audio_codec);
    case SmartSource::explicit_status: return std::string(store.tag(slot, "explicit").substr(0, 1));
    case SmartSource::lyrics: return song.has_lyrics ? "present" : "";
    default: return tag_text_of(*this, field.tag);
  }
}

std::string_view SmartSong::names(const SmartField& field) const {
  switch (field.source) {
    case SmartSource::artist: return items.store().tag(slot, "artists");
    case SmartSource::album_artist: return items.store().tag(slot, "albumartists");
    default: return {};
  }
}

std::optional<double> SmartSong::number(const SmartField& field) const {
  const auto& store = items.store();
  const auto& song = store.at(slot);
  const bool is_navidromes = defaults == SmartDefaults::navidrome;
  switch (field.source) {
    case SmartSource::tag: return tag_number_of(*this, field);
    case SmartSource::year: return song.year;
    case SmartSource::track: return song.track;
    case SmartSource::disc: return is_navidromes ? song.disc : disc_of(store, song);
    case SmartSource::bitrate: return song.bitrate_kbps;
    case SmartSource::bit_depth:
      return is_navidromes && song.bit_depth == 0 ? std::nullopt
                                                  : std::optional<double>(song.bit_depth);
    case SmartSource::sample_rate: return song.sample_rate_hz;
    case SmartSource::channels: return song.channels;
    case SmartSource::compilation: return song.is_compilation ? 1 : 0;
    case SmartSource::audiobook: return song.is_audiobook ? 1 : 0;
    case SmartSource::has_cover: {
      const bool counts = !is_navidromes || song.art_path == TextId::empty;
      return counts && has_cover(store, items.view().scope(), song) ? 1 : 0;
    }
    case SmartSource::missing: return song.is_unavailable ? 1 : 0;
    case SmartSource::media_folder: {
      const auto& folders = items.view().media_folders();
      return static_cast<double>(std::ranges::find(folders, store.text(song.folder)) -
                                 folders.begin() + 1);
    }
    case SmartSource::random:
      return static_cast<double>(((id_hash(song.id.view()) ^ seed) * 0x9E3779B97F4A7C15U) >> 16U);
    default: return total_number_of(*this, field);
  }
}

std::string SmartSong::key(const SmartField& field) const {
  constexpr std::size_t sorted_bytes_max = 128;
  if (field.type != SmartType::text) {
    const auto value = number(field);
    return ListKey().time(value ? std::llround(*value * 1000) : INT64_MIN).then("");
  }
  const auto whole = text(field);
  if (defaults == SmartDefaults::hearth) {
    return natural_key(fold_letters(whole), sorted_bytes_max) + '\0';
  }
  // Navidrome sorts by the bytes of the first value, and ignores case only in the sort tags.
  const auto values = smart_values_in(field, whole, names(field));
  const auto first =
      (values.empty() ? std::string_view(whole) : values[0]).substr(0, 2 * sorted_bytes_max);
  return (field.tag.ends_with("sort") ? ascii_lower(first) : std::string(first)) + '\0';
}

}  // namespace hearth::home
