#include "nodes/home/scan/sidecars.hpp"

#include "actors/library/entries/scan_scope.hpp"
#include "actors/library/names/film_names.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/text_folding.hpp"
#include "actors/library/names/track_labels.hpp"
#include "actors/library/names/video_roles.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/scan/decode/ascii.hpp"
#include "nodes/home/scan/media_type.hpp"
#include "nodes/home/scan/probe_answer.hpp"
#include "nodes/home/scan/skip_rules.hpp"

#include <algorithm>
#include <array>
#include <fnmatch.h>
#include <optional>
#include <utility>

namespace hearth::home {

namespace {

using Films = std::map<std::string, FilmSidecars>;

constexpr std::size_t external_subtitles_max = subtitles_max * 3 / 4;
constexpr std::size_t vobsubs_max = (subtitles_max - external_subtitles_max) / 2;
constexpr auto cover_extensions =
    std::to_array<std::string_view>({"jpg", "jpeg", "png", "webp", "gif"});
/// Best first. A picture with the name of its folder comes last.
constexpr std::array cover_patterns{"cover",
                                    "folder",
                                    "front",
                                    "poster",
                                    "album",
                                    "albumart",
                                    "coverart",
                                    "artwork",
                                    "front[ _-]cover",
                                    "frontcover",
                                    "cover[ _-]front",
                                    "albumart_*_large",
                                    "*- front",
                                    "*- cover",
                                    "*[_-]front",
                                    "*_cover",
                                    ".folder",
                                    ".cover",
                                    "albumartsmall",
                                    "albumart_*_small",
                                    "thumb"};
constexpr auto poster_suffixes =
    std::to_array<std::string_view>({"-poster", ".poster", "-cover", ".cover", "", "-thumb"});

bool is_read_by(Prober prober, std::string_view name) {
  const auto* type = media_type_of(name);
  return type != nullptr && type->prober == prober;
}

std::optional<std::ptrdiff_t> cover_extension_rank(std::string_view name) {
  const auto* found = std::find(cover_extensions.begin(), cover_extensions.end(),
                                ascii_lower(name.substr(name.rfind('.') + 1)));
  return found == cover_extensions.end() || stem_of(name) == name
             ? std::nullopt
             : std::optional(found - cover_extensions.begin());
}

/// The lowest is best. Nothing: it is no cover.
std::optional<std::ptrdiff_t> rank_as_cover(std::string_view folder, std::string_view name) {
  const auto extension = cover_extension_rank(name);
  if (!extension) {
    return std::nullopt;
  }
  const auto stem = ascii_lower(stem_of(name));
  const auto* found = std::ranges::find_if(cover_patterns, [&](const char* pattern) {
    return ::fnmatch(pattern, stem.c_str(), 0) == 0;
  });
  if (found == cover_patterns.end() && stem != ascii_lower(split_path(folder).second)) {
    return std::nullopt;
  }
  return (found - cover_patterns.begin()) * std::ssize(cover_extensions) + *extension;
}

std::string best_cover(const std::string& folder, const FolderListing& listing,
                       const SidecarDisk& disk) {
  std::string best;
  std::ptrdiff_t best_rank = 0;
  for (const auto& name : listing.files) {
    const auto rank = rank_as_cover(folder, name);
    if (rank && (best.empty() || *rank < best_rank) && disk.is_usable(join_path(folder, name))) {
      best = join_path(folder, name);
      best_rank = *rank;
    }
  }
  return best;
}

/// The film that has the name `key`, with its versions and parts.
std::vector<FilmSidecars*> films_named(const std::string& key, Films& films) {
  std::vector<FilmSidecars*> found;
  for (auto at = films.lower_bound(key); at != films.end() && at->first.starts_with(key); ++at) {
    if (at->first == key || (is_name_of_version(at->first, key) && !is_extra_name(at->first))) {
      found.push_back(&at->second);
    }
  }
  return found;
}

/// The IDX file that makes `name` a VobSub, which holds pictures and not text. Otherwise empty.
std::string index_of_vobsub(const std::string& name, const FolderListing& listing) {
  for (const auto* extension : {".idx", ".IDX"}) {
    if (auto index = std::string(stem_of(name)) + extension;
        ascii_lower(name).ends_with(".sub") && std::ranges::binary_search(listing.files, index)) {
      return index;
    }
  }
  return {};
}

/// `index` is the path of its IDX file, or empty for a text.
void add_subtitle(const std::string& path, const std::string& index, Subtitle label,
                  FilmSidecars& film) {
  auto& paths = film.subtitle_paths;
  if (index.empty() && film.subtitles.size() < external_subtitles_max) {
    paths.push_back(path);
    film.subtitles.push_back(std::move(label));
  } else if (!index.empty() && film.vobsubs.size() < vobsubs_max) {
    paths.insert(paths.begin() + 2 * std::ssize(film.vobsubs), {index, path});
    label.file = static_cast<std::uint8_t>(film.vobsubs.size() + 1);
    film.vobsubs.push_back(std::move(label));
  }
}

/// Gives each subtitle to the films with the longest name that it begins with, else to `fallback`.
void add_subtitles(const std::string& folder, const FolderListing& listing, const SidecarDisk& disk,
                   Films& films, const std::vector<FilmSidecars*>& fallback) {
  for (const auto& name : listing.files) {
    if (!is_read_by(Prober::subtitle, name)) {
      continue;
    }
    const std::string stem(stem_of(name));
    const auto index = index_of_vobsub(name, listing);
    auto key = film_key(name);
    while (!key.empty() && films_named(key, films).empty()) {
      const auto cut = key.find_last_of("._-([");
      key.erase(cut == std::string::npos ? 0 : cut);
      key.erase(key.find_last_not_of(' ') + 1);
    }
    for (auto* film : key.empty() ? fallback : films_named(key, films)) {
      if (disk.is_usable(join_path(folder, name))) {
        add_subtitle(join_path(folder, name), index.empty() ? "" : join_path(folder, index),
                     track_labelled(stem.substr(key.size())), *film);
      }
    }
  }
}

/// The files of the one film of a folder, where samples and trailers do not count.
std::vector<FilmSidecars*> only_feature(Films& films) {
  std::vector<FilmSidecars*> found;
  std::optional<std::string> title;
  for (auto& [key, film] : films) {
    const auto name = display_name(key);
    if (films.size() > 1 && is_extra_name(name)) {
      continue;
    }
    const auto own = read_episode_name(name) ? name : read_film_name(name).title;
    if (std::exchange(title, own).value_or(own) != own) {
      return {};
    }
    found.push_back(&film);
  }
  return found;
}

void add_posters(const std::string& folder, const FolderListing& listing, const SidecarDisk& disk,
                 Films& films) {
  std::map<std::string, std::string_view> pictures;
  for (const auto& name : listing.files) {
    if (cover_extension_rank(name)) {
      pictures.emplace(film_key(name), name);
    }
  }
  for (auto& [key, film] : films) {
    for (const auto suffix : poster_suffixes) {
      auto found = pictures.find(key + std::string(suffix));
      if (const auto base = key.substr(0, key.rfind(" - "));
          found == pictures.end() && base != key && is_name_of_version(key, base)) {
        found = pictures.find(base + std::string(suffix));
      }
      if (found != pictures.end() && disk.is_usable(join_path(folder, found->second))) {
        film.poster = join_path(folder, found->second);
        break;
      }
    }
  }
}

}  // namespace

std::string film_key(std::string_view name) {
  return ascii_lower(stem_of(name));
}

bool is_film_name(std::string_view name) {
  return is_read_by(Prober::streams, name);
}

bool is_photo_name(std::string_view name) {
  return is_read_by(Prober::picture, name);
}

bool is_cover_path(std::string_view path) {
  const auto [folder, name] = split_path(path);
  return rank_as_cover(folder, name).has_value();
}

bool is_artwork_folder(std::string_view name) {
  return is_one_of(ascii_lower(name), "art artwork cover covers scan scans");
}

bool is_subtitle_folder(std::string_view name) {
  return is_one_of(ascii_lower(name), "sub subs subtitle subtitles");
}

bool is_disc_folder(std::string_view name) {
  const auto words = split_at_any(name, " ._-#()[]");
  for (std::size_t i = 0; i < words.size(); ++i) {
    const auto digit = words[i].find_first_of("0123456789");
    const auto next = i + 1 < words.size() ? words[i + 1] : std::string();
    const bool is_numbered = digit != std::string::npos || next.size() == 1 ||
                             (next[0] >= '0' && next[0] <= '9') ||
                             is_one_of(ascii_lower(next), "one two three four ii iii iv");
    const auto word = words[i].substr(0, digit);
    if (is_numbered &&
        (is_one_of(ascii_lower(word), "cd disc disk disque dvd") ||
         (i == 0 && is_one_of(ascii_lower(word),
                              "disco lp vinyl side part vol volume season staffel saison")))) {
      return true;
    }
  }
  return is_one_of(ascii_lower(name), "specials video_ts bdmv stream") ||
         (!words.empty() && ascii_lower(words.front()) == "bonus");
}

std::string find_cover(const std::string& folder, const FolderListing& listing,
                       const SidecarDisk& disk) {
  auto cover = best_cover(folder, listing, disk);
  for (const auto& name : listing.folders) {
    if (cover.empty() && is_artwork_folder(name)) {
      const auto path = join_path(folder, name);
      cover = best_cover(path, disk.list(path), disk);
    }
  }
  return cover;
}

Films find_film_sidecars(const std::string& folder, const FolderListing& listing,
                         const SidecarDisk& disk) {
  Films films;
  for (const auto& name : listing.files) {
    if (is_film_name(name)) {
      films.try_emplace(film_key(name));
    }
  }
  if (films.empty()) {
    return films;
  }
  add_posters(folder, listing, disk, films);
  add_subtitles(folder, listing, disk, films, {});
  for (const auto& name : listing.folders) {
    if (!is_subtitle_folder(name)) {
      continue;
    }
    const auto path = join_path(folder, name);
    const auto inside = disk.list(path);
    add_subtitles(path, inside, disk, films, only_feature(films));
    for (const auto& episode : inside.folders) {
      if (const auto film = films.find(ascii_lower(episode)); film != films.end()) {
        const auto own = join_path(path, episode);
        add_subtitles(own, disk.list(own), disk, films, {&film->second});
      }
    }
  }
  return films;
}

}  // namespace hearth::home
