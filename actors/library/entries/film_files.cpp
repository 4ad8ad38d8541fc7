#include "actors/library/entries/film_files.hpp"

#include "actors/library/entries/kept_pictures.hpp"
#include "actors/library/entries/list_key.hpp"
#include "actors/library/entries/scan_scope.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/names/capture_dates.hpp"
#include "actors/library/names/catalogue_order.hpp"
#include "actors/library/names/film_names.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/text_folding.hpp"

#include <algorithm>
#include <initializer_list>
#include <tuple>

namespace hearth::home {

namespace {

/// A Live Photo lasts about three seconds, and longer if several were taken in a row.
constexpr std::uint64_t motion_ms_max = 6000;
/// The iCloud downloader adds this to the name of a Live Photo's video.
constexpr std::string_view motion_suffix = "_HEVC";
/// Apple Photos names the still after a UUID, and adds this for the video.
constexpr std::string_view apple_motion_suffix = "_3";

/// Tries the path `start` with each of `endings`, in the media folder of `neighbour`. Returns the
/// first entry that exists and for which `accepts` is true, or `no_slot`.
template <class Accepts>
Slot find_with_ending(const CatalogueStore& store, const StoredEntry& neighbour, std::string start,
                      std::initializer_list<std::string_view> endings, const Accepts& accepts) {
  const auto length = start.size();
  for (const auto ending : endings) {
    const auto slot = store.find(store.text(neighbour.folder), start.erase(length).append(ending));
    if (slot != no_slot && accepts(slot)) {
      return slot;
    }
  }
  return no_slot;
}

std::string path_without_extension(const CatalogueStore& store, const StoredEntry& entry) {
  return join_path(store.text(entry.directory), name_stem(entry.name()));
}

/// Whether two files of one name are a Live Photo. Cameras reuse names, so the capture times, if
/// both are known, must agree within 30 s after allowing for a time zone offset.
bool is_live_photo(const StoredEntry& still, const StoredEntry& video) {
  constexpr std::int64_t slack_s = 30;
  return still.kind == ItemKind::image && may_be_motion(video) &&
         (!still.has_taken_at || !video.has_taken_at ||
          offset_between(still.taken_at_s, video.taken_at_s, slack_s));
}

/// Returns (season, episode) for sorting. Season 0, the specials, wraps around and so sorts last.
std::tuple<std::uint32_t, std::uint64_t> episode_numbers(const StoredEntry& episode) {
  return {film_facts(episode).season - 1U, episode_rank(episode)};
}

/// Returns what a series' id is hashed from: a database's name and id, or else the title and year.
std::pair<std::string_view, std::string> series_name(const SeenSeries& series) {
  if (!series.by_folder.is_zero()) {
    return {"{hidden}", to_text(series.by_folder)};
  }
  const auto& ids = series.ids;
  for (const auto& [database, id] :
       {std::pair("{tvdb}", ids.tvdb), {"{tmdb}", ids.tmdb}, {"{imdb}", ids.imdb}}) {
    if (id != 0) {
      return {database, std::to_string(id)};
    }
  }
  return {series.title, std::to_string(series.year)};
}

WorkIds ids_in_path(const FilmFacts& facts) {
  return facts.keys.are_ids_in_path ? facts.keys.ids : WorkIds{};
}

}  // namespace

const FilmFacts& film_facts(const StoredEntry& entry) {
  static const FilmFacts none;
  return entry.lists && entry.lists->film ? entry.lists->film->facts : none;
}

bool is_production(const StoredEntry& entry) {
  const auto role = film_facts(entry).role;
  return role == VideoRole::film || role == VideoRole::episode || role == VideoRole::extra;
}

bool is_uuid_stem(std::string_view stem) {
  return stem.size() == 36 && std::ranges::count(stem, '-') == 4 &&
         stem.find_first_not_of("0123456789ABCDEFabcdef-") == std::string_view::npos;
}

bool may_be_motion(const StoredEntry& entry) {
  return entry.duration_ms <= motion_ms_max && film_facts(entry).role == VideoRole::clip;
}

Slot still_of(const CatalogueStore& store, const StoredEntry& video) {
  if (!may_be_motion(video)) {
    return no_slot;
  }
  auto start = path_without_extension(store, video);
  if (start.ends_with(motion_suffix)) {
    start.resize(start.size() - motion_suffix.size());
  } else if (auto stem = name_stem(video.name()); stem.ends_with(apple_motion_suffix)) {
    stem.remove_suffix(apple_motion_suffix.size());
    start.resize(start.size() - (is_uuid_stem(stem) ? apple_motion_suffix.size() : 0));
  }
  return find_with_ending(store, video, start,
                          {".HEIC", ".heic", ".JPG", ".jpg", ".JPEG", ".jpeg", ".HEIF", ".heif"},
                          [&](Slot still) { return is_live_photo(store.at(still), video); });
}

Slot motion_of(const CatalogueStore& store, const StoredEntry& still) {
  const auto& extension = store.text(still.extension);
  if (extension == "png" || extension == "gif" || extension == "webp") {
    return no_slot;
  }
  const auto start = path_without_extension(store, still);
  const auto fits = [&](Slot video) { return is_live_photo(still, store.at(video)); };
  const auto video =
      find_with_ending(store, still, start, {".MOV", ".mov", ".MP4", ".mp4", "_HEVC.MOV"}, fits);
  return video == no_slot && is_uuid_stem(name_stem(still.name()))
             ? find_with_ending(store, still, start, {"_3.mov", "_3.MOV"}, fits)
             : video;
}

std::vector<Slot> images_named_like(const CatalogueStore& store, const StoredEntry& video) {
  std::vector<Slot> images;
  find_with_ending(store, video, path_without_extension(store, video),
                   {".jpg", ".JPG", ".jpeg", ".png", ".PNG", ".webp"}, [&](Slot image) {
                     images.push_back(image);
                     return false;
                   });
  return images;
}

Slot find_image(const CatalogueStore& store, const StoredEntry& neighbour,
                std::string_view directory, const std::vector<std::string>& stems) {
  const auto find = [&](const std::string& stem) {
    return find_with_ending(store, neighbour, join_path(directory, stem),
                            {".jpg", ".png", ".jpeg", ".webp", ".JPG"},
                            [&](Slot slot) { return store.at(slot).kind == ItemKind::image; });
  };
  for (auto stem : stems) {
    auto found = find(stem);
    if (found == no_slot && !stem.empty() && stem.front() >= 'a' && stem.front() <= 'z') {
      stem.front() = static_cast<char>(stem.front() - 'a' + 'A');
      found = find(stem);
    }
    if (found != no_slot) {
      return found;
    }
  }
  return no_slot;
}

ItemId SeenSeries::id() const {
  const auto [name, detail] = series_name(*this);
  return group_id(Collection::series, name, detail);
}

ItemId SeenSeries::season_id(std::uint32_t season) const {
  const auto [name, detail] = series_name(*this);
  return group_id(Collection::season, name, detail + ' ' + std::to_string(season));
}

std::pair<ItemId, ItemId> SeenSeries::exact_ids(std::uint32_t season) const {
  const auto [name, detail] = series_name(*this);
  return {exact_group_id(Collection::series, name, detail),
          exact_group_id(Collection::season, name, detail + ' ' + std::to_string(season))};
}

SeenSeries series_of(const CatalogueStore& store, const LibraryScope& scope,
                     const StoredEntry& episode) {
  const auto* folder = &episode.lists->film->series;
  SeenSeries own{film_facts(episode).series, film_facts(episode).series_year};
  if (folder->title == TextId::empty) {
    return own;
  }
  const SeenSeries whole{store.text(folder->title), folder->year, folder,
                         ids_in_path(film_facts(episode))};
  if (scope.contains(store.text(episode.folder), store.text(folder->path))) {
    return whole;
  }
  // An NFO file or a lookup may retitle the series, but neither is in the scope. Its folder's name
  // gives an id that stays.
  const auto& path = store.text(folder->path);
  const auto named = read_series_name(
      display_name(split_path(path.empty() ? store.text(episode.folder) : path).second));
  const auto unless_own = [own_id = own.id()](const ItemId& id) {
    return id == own_id ? ItemId{} : id;
  };
  own.hidden = unless_own(whole.id());
  own.by_folder = unless_own(SeenSeries{named.title, named.year, nullptr, whole.ids}.id());
  return own;
}

Slot episode_in(const CatalogueStore& store, const LibraryPlace& series) {
  for (const auto slot : store.below(series.path)) {
    const auto& entry = store.at(slot);
    if (film_facts(entry).role == VideoRole::episode && store.text(entry.folder) == series.folder &&
        entry.lists->film->series.title != TextId::empty &&
        store.text(entry.lists->film->series.path) == series.path) {
      return slot;
    }
  }
  return no_slot;
}

std::string_view filing_folder(const CatalogueStore& store, const StoredEntry& file) {
  const std::string_view directory = store.text(file.directory);
  if (film_facts(file).role != VideoRole::episode ||
      file.lists->film->series.title == TextId::empty) {
    return directory;
  }
  // If the series has no folder, `series.path` is the episode's own path, and nothing is cut off.
  return directory.substr(0, store.text(file.lists->film->series.path).size());
}

void keep_former_series(const CatalogueEntry& before, CatalogueEntry& after) {
  const auto& old = before.item.details.film;
  auto& facts = after.item.details.film;
  if (old.role != VideoRole::episode || facts.role != VideoRole::episode) {
    return;
  }
  const auto series = [](const CatalogueEntry& entry) {
    const auto& own = entry.item.details.film;
    return entry.series.title.empty()
               ? SeenSeries{own.series, own.series_year}
               : SeenSeries{entry.series.title, entry.series.year, nullptr, ids_in_path(own)};
  };
  const auto season = series(before).season_id(old.season);
  if (season == series(after).season_id(facts.season) ||
      (!old.keys.former_series.is_zero() && ids_in_path(old) == ids_in_path(facts))) {
    if (series(before).id() == series(after).id() || before.path == after.path) {
      facts.keys.former_series = old.keys.former_series;
      facts.keys.former_season = old.keys.former_season;
    }
  } else if (before.path == after.path &&
             (before.probe_version != after.probe_version ||
              (has_kept_pictures(after.item) && !has_kept_pictures(before.item)))) {
    facts.keys.former_series = series(before).id();
    facts.keys.former_season = season;
  }
}

std::uint64_t episode_rank(const StoredEntry& episode) {
  const auto& facts = film_facts(episode);
  const bool is_numbered = facts.episode != 0 || facts.keys.is_episode_zero;
  if (!is_numbered && episode.disc == 0) {
    return UINT64_MAX;
  }
  return std::uint64_t{episode.disc} << 32U | (is_numbered ? facts.episode : UINT32_MAX);
}

bool is_earlier_episode(const StoredEntry& one, const StoredEntry& other) {
  return episode_numbers(one) != episode_numbers(other)
             ? episode_numbers(one) < episode_numbers(other)
             : episode_key(one) < episode_key(other);
}

std::string episode_key(const StoredEntry& episode) {
  constexpr std::size_t name_key_bytes_max = 320;
  const auto& facts = film_facts(episode);
  auto key = ListKey().ordinal(facts.season).number(episode_rank(episode)).then("");
  // A daily show's episode sorts by title, which starts with its date in a uniform format.
  const auto name = facts.episode == 0 && facts.keys.film != 0 ? episode.title() : episode.name();
  key.append(natural_key(name, name_key_bytes_max)).push_back('\0');
  return key + ListKey().then(episode.id);
}

}  // namespace hearth::home
