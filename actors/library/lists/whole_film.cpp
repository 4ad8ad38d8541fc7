#include "actors/library/lists/whole_film.hpp"

#include "actors/library/entries/film_files.hpp"
#include "actors/library/entries/stream_source.hpp"
#include "actors/library/marks/cleared_plays.hpp"
#include "actors/library/names/film_names.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/text_folding.hpp"
#include "actors/library/names/text_tags.hpp"
#include "actors/library/names/track_labels.hpp"
#include "messages/base/check.hpp"
#include "messages/base/limits.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <span>
#include <tuple>

namespace hearth::home {

namespace {

/// Limits the encoded size of a film's versions, so that most of a page remains for other items.
constexpr std::size_t versions_bytes_max = limits::list_bytes_max / 4;

constexpr std::uint64_t sound_end_slack_ms = 100;

/// Whether two parts can be joined. FFmpeg decodes all parts with the parameters of the first.
bool has_same_streams(const StoredEntry& one, const StoredEntry& other) {
  const auto picture = [](const StoredEntry& entry) {
    return std::tie(entry.container, entry.video_codec, entry.width, entry.height, entry.bit_depth);
  };
  const auto is_same_sound = [](const SoundTrack& first, const SoundTrack& second) {
    return first.codec == second.codec && first.stream == second.stream &&
           first.sample_rate_hz == second.sample_rate_hz && first.wrong_depth_at == 0 &&
           second.wrong_depth_at == 0;
  };
  return picture(one) == picture(other) && one.duration_ms != 0 && other.duration_ms != 0 &&
         std::ranges::equal(one.lists->sounds, other.lists->sounds, is_same_sound);
}

/// The IDX and the SUB file of a track that has a `file`.
std::span<const std::string, 2> vobsub_paths(const CatalogueStore& store, Slot film,
                                             const Subtitle& track) {
  const auto& paths = store.at(film).lists->subtitle_paths;
  HEARTH_CHECK(std::size_t{2} * track.file <= paths.size());
  return std::span(paths).subspan(std::size_t{2} * (track.file - 1U)).first<2>();
}

void join_parts(const CatalogueStore& store, const FilmVersion& parts, Item& item) {
  auto& details = item.details;
  auto& picture = details.picture;
  item.duration_ms = 0;
  details.chapters.clear();
  for (const auto slot : parts) {
    const auto& part = store.at(slot);
    for (const auto& chapter : part.lists->chapters) {
      details.chapters.push_back({item.duration_ms + chapter.start_ms, chapter.title});
    }
    const auto gap_ms = part.lists->picture.key_frame_gap_ms;
    picture.key_frame_gap_ms = std::min(gap_ms, picture.key_frame_gap_ms) == 0
                                   ? 0
                                   : std::max(gap_ms, picture.key_frame_gap_ms);
    picture.key_frame_search_ms =
        std::max(picture.key_frame_search_ms, part.lists->picture.key_frame_search_ms);
    picture.peak_kbps = std::max(picture.peak_kbps, part.lists->picture.peak_kbps);
    picture.own_peak_kbps = std::max(picture.own_peak_kbps, part.lists->picture.own_peak_kbps);
    picture.has_closed_gops = picture.has_closed_gops && part.lists->picture.has_closed_gops;
    picture.ends_early = part.lists->picture.ends_early;
    details.bitrate_kbps = std::max(details.bitrate_kbps, part.bitrate_kbps);
    item.parts.push_back({part.id, part.duration_ms});
    item.duration_ms += part.duration_ms;
  }
  for (auto& sound : details.sounds) {
    sound.has_gaps = true;  // A part's audio does not end exactly with its video.
  }
  // The VobSub of a first part has no lines for the later ones.
  std::erase_if(details.picture_subtitles, [&](const Subtitle& track) {
    return track.file != 0 && !std::ranges::contains(store.at(parts.back()).lists->subtitle_paths,
                                                     vobsub_paths(store, parts.front(), track)[0]);
  });
  details.chapters.resize(std::min(details.chapters.size(), chapters_max));
  item.title.resize(std::min(item.title.size(), item.title.rfind(", part ")));
}

/// Returns what an audio file's name adds to the name of its film, such as ".de.commentary".
std::string_view label_of_sound(const StoredEntry& sound, const StoredEntry& video) {
  const auto stem = name_stem(sound.name());
  const auto film = ascii_lower(name_stem(video.name()));
  auto end = stem.size();
  while (end != 0 && end != std::string_view::npos &&
         !is_name_of_version(film, ascii_lower(stem.substr(0, end)))) {
    end = stem.rfind('.', end - 1);
  }
  return stem.substr(std::min(end, stem.size()));
}

/// Adds a film's external audio files to `item` as tracks, and returns those that it added. Among
/// the files that it skips are those that belong to only one part or to another cut.
std::vector<Slot> add_sound_files(const LibraryItems& items, const FilmVersion& parts, Item& item) {
  const auto& store = items.store();
  const auto& cards = items.index().cards();
  const auto& video = store.at(parts.front());
  auto& details = item.details;
  std::vector<Slot> added;
  for (const auto slot : cards.sounds_of(parts.front())) {
    const auto& file = store.at(slot);
    const auto label = label_of_sound(file, video);
    const bool has_own_name =
        name_stem(file.name()).size() == name_stem(video.name()).size() + label.size();
    const auto [shorter_ms, longer_ms] = std::minmax(file.duration_ms, item.duration_ms);
    if (!items.view().gives(slot) || std::ranges::count(cards.sounds_of(parts.back()), slot) == 0 ||
        (!has_own_name && longer_ms - shorter_ms > same_cut_slack_ms) ||
        details.sounds.size() == sounds_max ||
        // Also skip it if the video has audio whose tracks have not been probed yet.
        (details.sounds.empty() && !details.audio_codec.empty())) {
      continue;
    }
    added.push_back(slot);
    const auto named = track_labelled(label);
    auto& sound = details.sounds.emplace_back();
    sound.language = named.language;
    sound.title = named.title;
    sound.codec = store.text(file.audio_codec);
    sound.channels = file.channels;
    sound.sample_rate_hz = file.sample_rate_hz;
    sound.is_commentary = ascii_lower(named.title).find("comment") != std::string::npos;
    sound.has_gaps = file.duration_ms + sound_end_slack_ms < item.duration_ms;
    sound.bitrate_kbps = file.bitrate_kbps;
    sound.file = static_cast<std::uint32_t>(added.size());
    if (details.sounds.size() == 1) {
      sound.is_default = true;
      details.audio_codec = sound.codec;
      details.channels = sound.channels;
      details.sample_rate_hz = sound.sample_rate_hz;
    }
  }
  return added;
}

/// Adds a film's later parts and external audio files to `item`, and returns the audio files. If
/// `video` is not the first part, no parts are joined.
std::vector<Slot> make_whole(const LibraryItems& items, Slot video, Item& item) {
  auto parts = joined_parts(items, video);
  if (parts.front() != video || !items.view().knows_cards()) {
    // The first part stores the position in the whole film, which may lie beyond its own end.
    auto& position_ms = item.context.marks.position_ms;
    position_ms = parts.size() > 1 && position_ms >= item.duration_ms ? 0 : position_ms;
    parts = {video};
  } else if (parts.size() > 1) {
    join_parts(items.store(), parts, item);
  }
  if (item.title.find(", part ") == std::string::npos) {
    item.details.film.part = 0;
  }
  return add_sound_files(items, parts, item);
}

/// Describes one version of a film with its own resume position, so a player can resume that cut.
Item version_item(const LibraryItems& items, Slot video) {
  auto version = items.view().shown(video);
  make_whole(items, video, version);
  // A link decides by this tag whether it gives the version's file.
  std::erase_if(version.details.tags, [](const auto& tag) {
    return tag.first != "gps" && tag.first != undecodable_sound_tag;
  });
  version.details.film = {.role = version.details.film.role,
                          .edition = version.details.film.edition};
  version.context.file_name = display_name(items.store().at(video).name());
  const auto& all = items.view().personal().marks();
  if (const auto own = all.find(version.id); own != all.end()) {
    version.context.marks.position_ms = own->second.position_ms;
    version.context.marks.played_at_ms =
        shown_play_time(items.view().personal(), own->second.played_at_ms);
  }
  return version;
}

StreamSource source_of_file(const CatalogueStore& store, Slot slot) {
  const auto& entry = store.at(slot);
  StreamSource source{store.text(entry.folder), store.path(slot), entry.size, entry.mtime_ns,
                      entry.inode};
  source.item = store.item(slot);
  source.disk = entry.disk;
  source.fingerprint = entry.fingerprint;
  return source;
}

/// Appends to `first.more` the subtitle of a film's later `part` that matches subtitle `track` of
/// the first part. Nothing is added if there is none, or if both parts use the same subtitle file.
void add_subtitle_of_part(const CatalogueStore& store, Slot part, std::uint32_t track,
                          StreamSource& first) {
  const auto& wanted = first.item.details.subtitles.at(track);
  const auto& own = store.at(part).lists->subtitles;
  const auto& paths = store.at(part).lists->subtitle_paths;
  const auto is_same = [&wanted](const Subtitle& each) {
    return each.language == wanted.language && each.is_forced == wanted.is_forced &&
           each.is_for_deaf == wanted.is_for_deaf && each.is_external == wanted.is_external;
  };
  const auto found = track < own.size() && is_same(own[track]) ? own.begin() + track
                                                               : std::ranges::find_if(own, is_same);
  if (found == own.end() || std::ranges::count(paths, first.path) != 0) {
    return;
  }
  auto& source = first.more.emplace_back(source_of_file(store, part));
  source.item.details.subtitles.assign(track + 1, *found);
  if (const auto from_end = static_cast<std::size_t>(own.end() - found);
      found->is_external && from_end <= paths.size()) {
    source.path = paths[paths.size() - from_end];
    source.subtitle_file = true;
  }
}

/// Appends to `film.more` the files that hold `track`, unless the film itself does.
void add_vobsub(const CatalogueStore& store, Slot video, const Subtitle& track,
                StreamSource& film) {
  if (track.file == 0) {
    return;
  }
  for (const auto& path : vobsub_paths(store, video, track)) {
    film.more.push_back(
        {.folder = film.folder, .path = path, .subtitle_file = true, .disk = film.disk});
  }
  // A conversion hands its waiting process only to one whose files have the same versions.
  film.more.back().item.version.bytes.front() = track.file;
}

/// MPEG timestamps can jump within a file. If they do in any part of a film, this lists for FFmpeg
/// the continuous byte ranges of all parts in `source.item`. Offsets restart at zero in each part.
void list_stretches(StreamSource& source) {
  std::vector<RecordingPart> all;
  for (const auto& part : source.item.parts) {
    const auto later =
        std::ranges::find(source.more, part.id, [](auto& each) { return each.item.id; });
    const auto& own =
        (later == source.more.end() ? source.item : later->item).details.picture.parts;
    all.push_back(
        {0, own.empty() ? static_cast<std::uint32_t>(part.duration_ms) : own.front().duration_ms});
    all.insert(all.end(), own.begin() + (own.empty() ? 0 : 1), own.end());
  }
  if (all.size() > source.item.parts.size()) {
    source.item.details.picture.parts = std::move(all);
  }
}

}  // namespace

FilmVersion version_holding(const LibraryItems& items, Slot video) {
  for (const auto& version : items.index().cards().versions(video)) {
    if (std::ranges::count(version, video) != 0) {
      return version;
    }
  }
  return {video};
}

FilmVersion joined_parts(const LibraryItems& items, Slot video) {
  auto parts = version_holding(items, video);
  const auto fits = [&items, &store = items.store(), video](Slot part) {
    return part == video ||
           (items.view().gives(part) && has_same_streams(store.at(part), store.at(video)));
  };
  return std::ranges::all_of(parts, fits) ? parts : FilmVersion{video};
}

Slot separate_next_part(const LibraryItems& items, Slot video) {
  const auto parts = version_holding(items, video);
  const auto next = std::ranges::find(parts, video) + 1;
  const bool is_whole =
      items.view().knows_cards() && parts.front() == video && joined_parts(items, video).size() > 1;
  return next == parts.end() || is_whole ? no_slot : *next;
}

void describe_whole_film(const LibraryItems& items, Slot video, Item& item) {
  const auto& cards = items.index().cards();
  if (item.kind != ItemKind::video) {
    if (cards.hides(cards.lead_of(video))) {
      item.details.film.role = VideoRole::extra;
    }
    return;
  }
  make_whole(items, video, item);
  if (const auto lead = cards.lead_of(video); lead != video) {
    item.card = items.store().at(lead).id;
  }
  const auto& versions = cards.versions(video);
  if (versions.size() < 2 || version_holding(items, video).front() != video) {
    return;
  }
  std::size_t bytes = 0;
  for (const auto& each : versions) {
    auto version = version_item(items, each.front());
    bytes += encoded_bytes_max(version);
    if (item.versions.size() == film_versions_max || bytes > versions_bytes_max) {
      break;
    }
    item.versions.push_back(std::move(version));
  }
}

void add_film_sources(const LibraryItems& items, Slot video, const Rendition& rendition,
                      StreamSource& source) {
  const auto& store = items.store();
  auto film = source.item;
  const auto sounds = make_whole(items, video, film);
  const auto format = rendition.format;
  // An external audio file covers all parts, so an audio-only rendition needs no other file.
  if ((format >= RenditionFormat::mp3 && format <= RenditionFormat::lpcm) ||
      format == RenditionFormat::flac) {
    const auto& tracks = film.details.sounds;
    if (const auto chosen = rendition.sound.value_or(0);
        chosen < tracks.size() && tracks[chosen].file != 0) {
      source = source_of_file(store, sounds[tracks[chosen].file - 1]);
      source.item = std::move(film);
      return;
    }
  }
  source.item = std::move(film);
  const bool is_text = format == RenditionFormat::webvtt || format == RenditionFormat::srt;
  if (!is_text) {
    for (const auto sound : sounds) {
      source.more.push_back(source_of_file(store, sound));
    }
  }
  for (std::size_t at = 1; at < source.item.parts.size(); ++at) {
    const auto part = store.find(source.item.parts[at].id);
    if (is_text) {
      add_subtitle_of_part(store, part, rendition.subtitle, source);
    } else {
      source.more.push_back(source_of_file(store, part));
    }
  }
  if (const auto& tracks = source.item.details.picture_subtitles;
      rendition.burnt_subtitle && *rendition.burnt_subtitle < tracks.size() && !is_text) {
    add_vobsub(store, video, tracks[*rendition.burnt_subtitle], source);
  }
  list_stretches(source);
}

}  // namespace hearth::home
