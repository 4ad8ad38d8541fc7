#include "actors/library/works/film_cards.hpp"

#include "actors/library/entries/film_files.hpp"
#include "actors/library/names/film_names.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <string>
#include <tuple>

namespace hearth::home {

namespace {

/// A series has its theme above its seasons, and a film above "BDMV/STREAM".
constexpr int theme_depth_max = 2;

bool is_in_theme_folder(const CatalogueStore& store, const StoredEntry& entry) {
  return store.text(entry.directory).ends_with("theme-music");
}

bool is_named_like_theme(const CatalogueStore& store, const StoredEntry& entry) {
  const auto stem = name_stem(entry.name());
  const auto word = stem.substr(0, stem.find_last_not_of("0123456789") + 1);
  return word == "theme" || word == "Theme" || is_in_theme_folder(store, entry);
}

std::uint64_t length_of_version(const CatalogueStore& store, const FilmVersion& version) {
  std::uint64_t sum = 0;
  for (const auto part : version) {
    sum += store.at(part).duration_ms;
  }
  return sum;
}

std::vector<FilmVersion> versions_among(const CatalogueStore& store, std::vector<Slot> videos) {
  const auto stack = [&store](Slot slot) {
    const auto& entry = store.at(slot);
    return std::tuple(std::string_view(store.text(entry.folder)), film_facts(entry).keys.version,
                      std::string_view(store.text(entry.extension)), film_facts(entry).part != 0);
  };
  std::ranges::sort(videos, {}, [&](Slot slot) {
    return std::tuple(stack(slot), film_facts(store.at(slot)).part, store.at(slot).name(),
                      store.at(slot).id);
  });
  std::vector<FilmVersion> versions;
  for (const auto slot : videos) {
    const auto last = versions.empty() ? no_slot : versions.back().back();
    if (last == no_slot || stack(last) != stack(slot) || versions.back().size() == film_parts_max ||
        film_facts(store.at(slot)).part == 0) {
      versions.emplace_back();
    }
    versions.back().push_back(slot);
  }
  return versions;
}

/// The usual cut leads, and of its versions the oldest, so that a new one leaves the card its id.
void put_lead_first(const CatalogueStore& store, std::vector<FilmVersion>& versions) {
  std::uint64_t longest_ms = 0;
  for (const auto& version : versions) {
    longest_ms = std::max(longest_ms, length_of_version(store, version));
  }
  std::ranges::sort(versions, {}, [&](const FilmVersion& version) {
    const auto& entry = store.at(version.front());
    const auto& facts = film_facts(entry);
    const auto length_ms = length_of_version(store, version);
    const bool is_excerpt = 2 * length_ms + same_cut_slack_ms < longest_ms;
    return std::tuple(entry.is_unavailable, is_excerpt, !cut_of(facts.edition).empty(),
                      facts.plot.empty(), entry.art_extension == TextId::empty, entry.added_at_ms,
                      entry.name(), entry.id);
  });
}

/// "Song.mp3" beside the music video "Song.mp4" stays a song. `label` follows the video's name.
bool is_sound_for(const CatalogueStore& store, const StoredEntry& sound, const StoredEntry& video,
                  std::string_view label) {
  const auto& codec = store.text(sound.audio_codec);
  const bool is_film_format = codec.ends_with("ac3") || codec == "dts" || codec == "truehd" ||
                              store.text(sound.extension) == "mka";
  return is_film_format ||
         (sound.album == TextId::empty &&
          (!label.empty() || video.year != 0 || film_facts(video).role == VideoRole::episode));
}

/// Those of `videos`, by their lower-case stems, that have the longest name that `sound` extends.
std::vector<Slot> videos_of_sound(const CatalogueStore& store, const StoredEntry& sound,
                                  const std::multimap<std::string, Slot>& videos) {
  const auto stem = ascii_lower(name_stem(sound.name()));
  std::vector<Slot> found;
  for (auto end = stem.size(); found.empty() && end != 0 && end != std::string::npos;
       end = stem.rfind('.', end - 1)) {
    const auto name = stem.substr(0, end);
    for (auto at = videos.lower_bound(name); at != videos.end() && at->first.starts_with(name);
         ++at) {
      if (is_sound_for(store, sound, store.at(at->second), stem.substr(end)) &&
          is_name_of_version(at->first, name)) {
        found.push_back(at->second);
      }
    }
  }
  return found;
}

}  // namespace

std::vector<Slot> FilmCards::update(const CatalogueStore& store, const LibraryScope& scope,
                                    std::vector<Slot>& present, std::vector<Slot>& absent) {
  Stale stale;
  for (const auto slot : absent) {
    erase(slot, stale);
  }
  for (const auto slot : present) {
    erase(slot, stale);
    add(store, scope, slot, stale);
  }
  for (const auto& card : stale.cards) {
    arrange(store, card, stale);
  }
  for (const auto& folder : stale.folders) {
    assign_sounds(store, folder, stale);
  }
  for (const auto slot : stale.folders.empty() ? std::set<Slot>() : themes_) {
    const auto& theme = store.at(slot);
    const auto above = is_in_theme_folder(store, theme) ? store.find(theme.parent) : no_slot;
    const auto& folder = above == no_slot ? theme.parent : store.at(above).parent;
    set_hidden(slot, has_video(store, folder, theme_depth_max), stale);
  }
  present.insert(present.end(), stale.files.begin(), stale.files.end());
  const auto is_hidden = [this](Slot slot) { return hides(slot); };
  std::ranges::copy_if(present, std::back_inserter(absent), is_hidden);
  std::erase_if(present, is_hidden);
  return std::move(stale.files);
}

void FilmCards::add(const CatalogueStore& store, const LibraryScope& scope, Slot slot,
                    Stale& stale) {
  const auto& entry = store.at(slot);
  if (entry.kind == ItemKind::audio) {
    const bool is_theme = is_named_like_theme(store, entry);
    if (is_theme) {
      themes_.insert(slot);
    }
    if (is_theme || folders_.contains(entry.parent)) {
      stale.folders.insert(entry.parent);
    }
    return;
  }
  const auto& facts = film_facts(entry);
  if (facts.role != VideoRole::film && facts.role != VideoRole::episode) {
    return;
  }
  Video video{work_of(store, scope, entry), entry.parent, {}};
  if (!facts.keys.former_series.is_zero()) {
    video.former_ids = {facts.keys.former_series, facts.keys.former_season};
  }
  for (const auto& id : video.former_ids) {
    former_ids_[id].insert(slot);
  }
  if (video.work.key != 0) {
    cards_[video.work].videos.push_back(slot);
    stale.cards.insert(video.work);
  }
  ++folders_[entry.parent];
  stale.folders.insert(entry.parent);
  videos_.emplace(slot, std::move(video));
}

void FilmCards::erase(Slot slot, Stale& stale) {
  if (hides(slot)) {
    hidden_[slot] = 0;
  }
  themes_.erase(slot);
  if (const auto sound = sounds_.extract(slot)) {
    stale.folders.insert(sound.mapped());
  }
  const auto known = videos_.extract(slot);
  if (!known) {
    return;
  }
  const auto& video = known.mapped();
  for (const auto& id : video.former_ids) {
    if (former_ids_[id].erase(slot); former_ids_[id].empty()) {
      former_ids_.erase(id);
    }
  }
  if (video.work.key != 0) {
    std::erase(cards_[video.work].videos, slot);
    stale.cards.insert(video.work);
  }
  if (--folders_[video.folder] == 0) {
    folders_.erase(video.folder);
  }
  stale.folders.insert(video.folder);
}

void FilmCards::arrange(const CatalogueStore& store, const Work& card, Stale& stale) {
  auto& [videos, versions] = cards_[card];
  if (videos.size() > 1 || !versions.empty()) {
    versions = versions_among(store, videos);
    put_lead_first(store, versions);
    for (const auto slot : videos) {
      hidden_[slot] = slot == versions.front().front() ? 0 : 1;
      stale.files.push_back(slot);
    }
  }
  if (videos.size() == 1) {
    versions.clear();
  } else if (videos.empty()) {
    cards_.erase(card);
  }
}

void FilmCards::assign_sounds(const CatalogueStore& store, const ItemId& folder, Stale& stale) {
  std::multimap<std::string, Slot> videos;
  std::vector<Slot> sounds;
  const auto children = store.children(folder);
  for (const auto slot : children) {
    const auto& entry = store.at(slot);
    if (entry.kind == ItemKind::audio && !themes_.contains(slot) && !entry.is_cue_track() &&
        !entry.is_disc_image()) {
      sounds.push_back(slot);
    }
  }
  for (const auto slot : children) {
    if (const auto video = videos_.find(slot); video != videos_.end()) {
      video->second.sounds.clear();
      if (!sounds.empty()) {
        videos.emplace(ascii_lower(name_stem(store.at(slot).name())), slot);
      }
    }
  }
  std::ranges::sort(sounds, {}, [&store](Slot slot) { return store.at(slot).name(); });
  for (const auto sound : sounds) {
    // While a folder moves, its files are in two places, of which one may be out of the scope.
    auto owners = videos_of_sound(store, store.at(sound), videos);
    std::erase_if(owners, [&](Slot video) {
      return store.at(video).directory != store.at(sound).directory ||
             store.at(video).folder != store.at(sound).folder;
    });
    for (const auto video : owners) {
      videos_.at(video).sounds.push_back(sound);
    }
    sounds_.erase(sound);
    if (!owners.empty()) {
      sounds_.emplace(sound, folder);
    }
    set_hidden(sound, !owners.empty(), stale);
  }
}

bool FilmCards::has_video(const CatalogueStore& store, const ItemId& folder, int depth) const {
  return folders_.contains(folder) ||
         (depth > 0 && std::ranges::any_of(store.children(folder), [&](Slot slot) {
            return store.at(slot).is_folder() && has_video(store, store.at(slot).id, depth - 1);
          }));
}

void FilmCards::set_hidden(Slot file, bool is_hidden, Stale& stale) {
  if (hides(file) != is_hidden) {
    hidden_[file] = is_hidden ? 1 : 0;
    stale.files.push_back(file);
  }
}

Slot FilmCards::lead_of(Slot file) const {
  const auto& all = versions(file);
  return all.empty() ? file : all.front().front();
}

const std::vector<FilmVersion>& FilmCards::versions(Slot file) const {
  static const std::vector<FilmVersion> none;
  const auto video = videos_.find(file);
  return video == videos_.end() || video->second.work.key == 0
             ? none
             : cards_.at(video->second.work).versions;
}

std::vector<Work> FilmCards::overlapping(const Work& work) const {
  std::vector<Work> found;
  for (auto at = cards_.lower_bound({work.key}); at != cards_.end() && at->first.key == work.key;
       ++at) {
    if (at->first.first <= work.last && work.first <= at->first.last) {
      found.push_back(at->first);
    }
  }
  return found;
}

std::vector<FilmVersion> FilmCards::files_of(const Work& work) const {
  const auto& card = cards_.at(work);
  return card.versions.empty() ? std::vector<FilmVersion>{card.videos} : card.versions;
}

const std::vector<Slot>& FilmCards::sounds_of(Slot video) const {
  static const std::vector<Slot> none;
  const auto found = videos_.find(video);
  return found == videos_.end() ? none : found->second.sounds;
}

}  // namespace hearth::home
