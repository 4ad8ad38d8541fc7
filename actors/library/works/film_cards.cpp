#include "actors/library/works/film_cards.hpp"

#include "actors/library/entries/film_files.hpp"
#include "actors/library/names/film_names.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"

#include <range/v3/view/concat.hpp>
#include <range/v3/view/join.hpp>
#include <range/v3/view/map.hpp>

#include <algorithm>
#include <string>
#include <tuple>

namespace hearth::home {

namespace {

/// How many folder levels videos may lie below their theme music, as in "BDMV/STREAM" or a season.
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

/// Puts first the version that lists show: preferably available, complete, of the standard cut, and
/// with a plot and a cover. The oldest wins a tie, so that an added copy keeps the film's id.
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

/// Whether `sound` is an external audio track of `video`, rather than a song beside its music
/// video. `label` is what the name of `sound` adds to the video's name, such as ".de".
bool is_sound_for(const CatalogueStore& store, const StoredEntry& sound, const StoredEntry& video,
                  std::string_view label) {
  const auto& codec = store.text(sound.audio_codec);
  const bool is_film_format = codec.ends_with("ac3") || codec == "dts" || codec == "truehd" ||
                              store.text(sound.extension) == "mka";
  return is_film_format ||
         (sound.album == TextId::empty &&
          (!label.empty() || video.year != 0 || film_facts(video).role == VideoRole::episode));
}

/// Returns the videos that the audio file `sound` belongs to. It drops dotted suffixes such as
/// ".de" from the file's stem until some match. The keys of `videos` are lower-case stems.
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
  stale.files = hard_links_.update(store, present, absent);
  for (const auto slot : absent) {
    erase(slot, stale);
  }
  for (const auto slot : ranges::views::concat(present, stale.files)) {
    erase(slot, stale);
    add(store, scope, slot, stale);
  }
  while (!stale.keys.empty()) {
    arrange(store, scope, stale);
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
  if (facts.role == VideoRole::episode) {
    const auto series = series_of(store, scope, entry);
    if (hard_links_.is_alias(slot)) {
      video.former_ids.insert(video.former_ids.end(),
                              {series.id(), series.season_id(facts.season)});
    }
    if (series.hidden != series.by_folder) {  // Releases up to 0.10 derived the ids from `hidden`.
      auto former = series;
      former.by_folder = series.hidden;
      video.former_ids.insert(video.former_ids.end(),
                              {former.id(), former.season_id(facts.season)});
    }
    if (has_lookalike_punctuation(series.title)) {
      const auto exact = series.exact_ids(facts.season);
      video.former_ids.insert(video.former_ids.end(), {exact.first, exact.second});
    }
  }
  for (const auto& id : video.former_ids) {
    former_ids_[id].insert(slot);
  }
  for (const auto key : lookup_keys(video.work)) {
    if (key != 0) {
      by_key_.insert({{key, video.work.first}, slot});
      stale.keys.emplace(key, video.work.first);
    }
  }
  ++folders_[entry.parent];
  stale.folders.insert(entry.parent);
  videos_.emplace(slot, std::move(video));
}

void FilmCards::erase(Slot slot, Stale& stale) {
  if (hidden_.get(slot) != 0) {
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
  for (const auto key : lookup_keys(video.work)) {
    if (by_key_.erase({{key, video.work.first}, slot}) != 0) {
      stale.keys.emplace(key, video.work.first);
    }
  }
  if (--folders_[video.folder] == 0) {
    folders_.erase(video.folder);
  }
  stale.folders.insert(video.folder);
}

/// Returns the videos that may be one film: those with the first lookup key in `keys` and,
/// transitively, all that share a key with them. Removes the keys it visits from `keys`.
std::vector<Slot> FilmCards::take_lookalikes(std::set<Key>& keys) const {
  std::vector<Key> reached{*keys.begin()};
  std::set<Slot> videos;
  for (std::size_t next = 0; next < reached.size(); ++next) {
    const auto key = reached[next];
    keys.erase(key);
    const auto reach = [&reached, &key](auto other) {
      if (other != 0 && std::ranges::count(reached, other, &Key::first) == 0) {
        reached.emplace_back(other, key.second);
      }
    };
    for (auto at = by_key_.lower_bound({key, 0}); at != by_key_.end() && at->first == key; ++at) {
      videos.insert(at->second);
      std::ranges::for_each(lookup_keys(work_at(at->second)), reach);
    }
  }
  return {videos.begin(), videos.end()};
}

/// Returns the index of the film in `cards` that matches `work`, preferring matches in the same
/// folder. Returns nothing if there is no match, or if several are equally good.
std::optional<std::size_t> FilmCards::card_for(const Work& work,
                                               const std::vector<FilmCard>& cards) const {
  std::vector<std::size_t> fitting;
  std::vector<std::size_t> near;
  for (std::size_t at = 0; at < cards.size(); ++at) {
    auto verdict = WorkVerdict::unrelated;
    bool is_near = false;
    for (const auto& version : cards[at]) {
      const auto& other = work_at(version.front());
      verdict = std::max(verdict, weigh(work, other));
      is_near = is_near || (work.place == other.place && work.own_folder == other.own_folder);
    }
    if (verdict == WorkVerdict::same) {
      (is_near ? near : fitting).push_back(at);
    }
  }
  const auto& best = near.empty() ? fitting : near;
  return best.size() == 1 ? std::optional(best.front()) : std::nullopt;
}

void FilmCards::arrange(const CatalogueStore& store, const LibraryScope& scope, Stale& stale) {
  auto videos = take_lookalikes(stale.keys);
  if (videos.size() == 1 && !videos_.at(videos.front()).card) {
    return;
  }
  // The other names get cards of their own, which no list shows, so that their parts still join.
  auto aliases = videos;
  std::erase_if(aliases, [this](Slot video) { return !hard_links_.is_alias(video); });
  std::erase_if(videos, [this](Slot video) { return hard_links_.is_alias(video); });
  deal_cards(store, scope, videos, stale);
  deal_cards(store, scope, aliases, stale);
}

void FilmCards::deal_cards(const CatalogueStore& store, const LibraryScope& scope,
                           const std::vector<Slot>& videos, Stale& stale) {
  auto versions = versions_among(store, videos);
  // Versions with ids and lengths go first, so that an ambiguous one is compared with every film.
  std::ranges::sort(versions, {}, [&](const FilmVersion& version) {
    const auto& work = work_at(version.front());
    return std::tuple(work.ids == WorkIds{}, work.length_ms == 0 || work.cut != 0, work.label == 0,
                      work.length_ms, store.at(version.front()).id);
  });
  // Groups by series id and last episode, as only files with equal episodes can be one list item.
  std::map<std::pair<ItemId, std::uint32_t>, std::vector<FilmCard>> divided;
  for (auto& version : versions) {
    const auto& work = work_at(version.front());
    const auto series =
        work.season == 0 ? ItemId{} : series_of(store, scope, store.at(version.front())).id();
    auto& cards = divided[{series, work.last}];
    const auto at = card_for(work, cards);
    (at ? cards[*at] : cards.emplace_back()).push_back(std::move(version));
  }
  for (auto& card : divided | ranges::views::values | ranges::views::join) {
    put_lead_first(store, card);
    const bool is_alone = card.size() == 1 && card.front().size() == 1;
    const auto shared = is_alone ? nullptr : std::make_shared<const FilmCard>(card);
    for (const auto slot : card | ranges::views::join) {
      videos_.at(slot).card = shared;
      hidden_[slot] = slot == card.front().front() ? 0 : 1;
      stale.files.push_back(slot);
    }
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
    auto owners = videos_of_sound(store, store.at(sound), videos);
    // Keeps only videos with the audio file's directory path. While a folder is being moved, some
    // of its files still have the old path, and only one of the two paths may be in the scope.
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
  if ((hidden_.get(file) != 0) != is_hidden) {
    hidden_[file] = is_hidden ? 1 : 0;
    stale.files.push_back(file);
  }
}

Slot FilmCards::lead_of(Slot file) const {
  const auto best = hard_links_.best_name(file);
  const auto& all = versions(best);
  return all.empty() ? best : all.front().front();
}

bool FilmCards::is_former_season(Slot episode, const ItemId& id) const {
  const auto& ids = videos_.at(episode).former_ids;
  return (std::ranges::find(ids, id) - ids.begin()) % 2 == 1;
}

const std::vector<FilmVersion>& FilmCards::versions(Slot file) const {
  static const std::vector<FilmVersion> none;
  const auto video = videos_.find(file);
  return video == videos_.end() || !video->second.card ? none : *video->second.card;
}

std::vector<FilmCard> FilmCards::cards_of(const Work& work) const {
  std::set<Slot> leads;
  std::map<std::pair<std::uint32_t, std::uint32_t>, std::vector<FilmCard>> by_episodes;
  for (const auto key : lookup_keys(work)) {
    for (auto at = by_key_.lower_bound({{key, 0}, 0});
         at != by_key_.end() && at->first <= Key(key, work.last); ++at) {
      const auto& video = videos_.at(at->second);
      if (video.work.last >= work.first && !hard_links_.is_alias(at->second) &&
          leads.insert(lead_of(at->second)).second) {
        by_episodes[{video.work.first, video.work.last}].push_back(
            video.card ? *video.card : FilmCard{FilmVersion{at->second}});
      }
    }
  }
  std::vector<FilmCard> found;
  for (auto& [episodes, cards] : by_episodes) {
    if (const auto at = card_for(work, cards)) {
      found.push_back(std::move(cards[*at]));
    }
  }
  return found;
}

const std::vector<Slot>& FilmCards::sounds_of(Slot video) const {
  static const std::vector<Slot> none;
  const auto found = videos_.find(video);
  return found == videos_.end() ? none : found->second.sounds;
}

}  // namespace hearth::home
