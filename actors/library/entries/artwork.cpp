#include "actors/library/entries/artwork.hpp"

#include "actors/library/entries/film_files.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/names/film_names.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <initializer_list>
#include <utility>

namespace hearth::home {

namespace {

constexpr std::string_view name_separators = " ._-";

bool is_among_words(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::ranges::find(words, word) != words.end();
}

/// Returns the lower-case name without extension or trailing number: "Fanart2.jpg" gives "fanart".
std::string unnumbered_stem(std::string_view file_name) {
  auto stem = ascii_lower(name_stem(file_name));
  stem.erase(stem.find_last_not_of("0123456789() ._-") + 1);
  return stem;
}

std::string folder_name_of(const CatalogueStore& store, const StoredEntry& entry) {
  return ascii_lower(split_path(store.text(entry.directory)).second);
}

bool is_undated_image(const StoredEntry& entry) {
  return entry.kind == ItemKind::image && !entry.has_taken_at;
}

/// Whether its folder has a name such as "Scans" or "Covers". It may still be a family's own photo.
bool is_in_scans_folder(const CatalogueStore& store, const StoredEntry& entry) {
  return is_among_words(folder_name_of(store, entry),
                        {"art", "artwork", "booklet", "cover", "covers", "scan", "scans"});
}

/// Jellyfin and Emby save the pictures of a season's episodes in its folder "metadata".
bool is_in_metadata_folder(const CatalogueStore& store, const StoredEntry& entry) {
  return folder_name_of(store, entry) == "metadata";
}

bool is_in_artwork_folder(const CatalogueStore& store, const StoredEntry& entry) {
  return is_in_scans_folder(store, entry) || is_in_metadata_folder(store, entry);
}

/// The folder whose files decide if `entry` is artwork: its own, or the one above a "Scans" folder.
ItemId deciding_folder(const CatalogueStore& store, const StoredEntry& entry) {
  const auto own = is_undated_image(entry) && is_in_artwork_folder(store, entry)
                       ? store.find(entry.parent)
                       : no_slot;
  return own == no_slot ? entry.parent : store.at(own).parent;
}

}  // namespace

ArtworkName artwork_name(std::string_view file_name) {
  const auto stem = unnumbered_stem(file_name);
  const bool is_numbered = stem.size() != name_stem(file_name).size();
  const auto cut = stem.find_last_of(name_separators) + 1;
  const auto word = std::string_view(stem).substr(cut);
  if (((stem == "cover" || stem == "folder") && !is_numbered) || stem.starts_with("albumart")) {
    return ArtworkName::certain;
  }
  const bool is_of_film =
      is_among_words(word, {"backdrop", "banner", "cdart", "characterart", "clearart", "clearlogo",
                            "discart", "fanart", "keyart", "poster", "thumb"});
  const bool is_of_music = is_among_words(
      word, {"album", "artist", "artwork", "cd", "coverart", "disc", "frontcover", "inlay"});
  if (!is_of_film && !is_of_music &&
      !is_among_words(word, {"back", "background", "booklet", "cover", "folder", "front", "inside",
                             "landscape", "logo", "obi", "season", "spine", "tray"})) {
    return ArtworkName::none;
  }
  const bool is_of_season = stem.starts_with("season") && cut != 0 && stem[cut - 1] == '-';
  if (is_of_season || (cut == 0 && (is_of_film || (is_of_music && !is_numbered)))) {
    return ArtworkName::unless_dated;
  }
  const bool is_suffix = cut != 0 && stem[cut - 1] == '-' && (is_of_film || word == "landscape");
  return (cut == 0 && !is_numbered) || is_suffix ? ArtworkName::needs_subject
                                                 : ArtworkName::ends_like_it;
}

bool ArtworkJudge::hides(const StoredEntry& entry) {
  if (entry.kind != ItemKind::image) {
    return subject_of(entry) != no_slot;
  }
  const auto name = artwork_name(entry.name());
  const auto folder = folder_name_of(store_, entry);
  if (name == ArtworkName::certain || is_among_words(folder, {"extrafanart", "backdrops"}) ||
      shots_.shown_for(entry) != no_slot) {
    return true;
  }
  return !entry.has_taken_at && (name == ArtworkName::unless_dated ||
                                 (name != ArtworkName::none && is_in_scans_folder(store_, entry)) ||
                                 subject_of(entry) != no_slot);
}

const ArtworkJudge::Subjects& ArtworkJudge::subjects_in(const ItemId& folder) {
  const auto [known, is_new] = folders_.try_emplace(folder);
  auto& subjects = known->second;
  for (const auto slot : is_new ? store_.children(folder) : std::vector<Slot>()) {
    const auto& entry = store_.at(slot);
    if (entry.kind == ItemKind::video) {
      const auto at = subjects.videos.emplace(ascii_lower(name_stem(entry.name())), slot).first;
      if (is_production(entry)) {
        at->second = subjects.film = slot;
      }
    } else if (entry.kind == ItemKind::audio ||
               (entry.is_folder() && split_disc(entry.name()).disc != 0)) {
      subjects.music = slot;
    } else if (entry.is_folder() && read_season_name(display_name(entry.name()))) {
      subjects.film = slot;
    }
  }
  return subjects;
}

Slot ArtworkJudge::subject_of(const StoredEntry& entry) {
  if (const auto shown = shots_.shown_for(entry); shown != no_slot) {
    return shown;
  }
  if (!is_undated_image(entry)) {
    return still_of(store_, entry);
  }
  const auto name = artwork_name(entry.name());
  if (name >= ArtworkName::unless_dated) {
    return no_slot;
  }
  const auto folder = deciding_folder(store_, entry);
  const auto& subjects = subjects_in(folder);
  if (folder != entry.parent) {
    return is_in_metadata_folder(store_, entry) ? subjects.film : subjects.music;
  }
  if (subjects.film != no_slot) {
    const auto namesake = subjects.videos.find(ascii_lower(name_stem(entry.name())));
    if (namesake != subjects.videos.end() && is_production(store_.at(namesake->second))) {
      return namesake->second;
    }
  }
  if (name == ArtworkName::none) {
    return no_slot;
  }
  auto title = unnumbered_stem(entry.name());
  title.erase(title.find_last_of(name_separators) + 1);
  title.erase(title.find_last_not_of(name_separators) + 1);
  if (const auto video = subjects.videos.find(title); video != subjects.videos.end()) {
    return video->second;
  }
  const bool suits_films = title.empty() || name == ArtworkName::needs_subject;
  return suits_films && subjects.film != no_slot ? subjects.film : subjects.music;
}

std::vector<Slot> AmbiguousImages::update(const CatalogueStore& store,
                                          const std::vector<Slot>& changed) {
  // Whether other files in the folder decide if `entry` is hidden: true for a possible Live Photo
  // video, and for an undated image that is named somewhat like artwork or is in a scans folder.
  // Any other image is tracked only once a film or photo with its name changes.
  const auto is_ambiguous = [&store](const StoredEntry& entry) {
    if (!is_undated_image(entry)) {
      return may_be_motion(entry);
    }
    const auto name = artwork_name(entry.name());
    return name == ArtworkName::none ? is_in_artwork_folder(store, entry)
                                     : name < ArtworkName::unless_dated;
  };
  ArtworkJudge judge(store);
  std::vector<ItemId> folders;
  for (const auto slot : changed) {
    if (!store.is_used(slot)) {
      continue;
    }
    const auto& entry = store.at(slot);
    for (const auto image :
         is_production(entry) ? images_named_like(store, entry) : judge.shots().others(entry)) {
      subjects_.emplace(image, no_slot);
    }
  }
  for (const auto slot : changed) {
    subjects_.erase(slot);
  }
  auto slots = subjects_.empty() ? std::vector<Slot>() : changed;
  for (const auto slot : slots) {
    if (store.is_used(slot) && (folders.empty() || folders.back() != store.at(slot).parent)) {
      folders.push_back(store.at(slot).parent);
    }
  }
  std::sort(slots.begin(), slots.end());
  std::sort(folders.begin(), folders.end());
  std::vector<Slot> reversed;
  for (auto& [file, subject] : subjects_) {
    if (subject != no_slot
            ? std::ranges::binary_search(slots, subject)
            : std::ranges::binary_search(folders, deciding_folder(store, store.at(file)))) {
      const auto before = std::exchange(subject, judge.subject_of(store.at(file)));
      if ((before == no_slot) != (subject == no_slot)) {
        reversed.push_back(file);
      }
    }
  }
  for (const auto slot : changed) {
    const auto subject = store.is_used(slot) ? judge.subject_of(store.at(slot)) : no_slot;
    if (subject != no_slot || (store.is_used(slot) && is_ambiguous(store.at(slot)))) {
      subjects_[slot] = subject;
    }
  }
  return reversed;
}

}  // namespace hearth::home
