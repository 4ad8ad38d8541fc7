#include "actors/library/entries/cue_tracks.hpp"

#include "actors/library/entries/item_id.hpp"
#include "actors/library/entries/item_trace.hpp"
#include "actors/library/entries/scan_scope.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/names/plain_flac.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "actors/library/names/text_folding.hpp"
#include "actors/library/names/text_tags.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace hearth::home {

namespace {

/// The id ignores the track's title and start, so favourites and plays survive an edited cue sheet.
ItemId cue_track_id(const ItemId& image, const CueTrack& track) {
  return item_id_of(to_text(image), "cue track " + std::to_string(track.number));
}

std::uint64_t cue_start_ms(const CueTrack& track) {
  return std::uint64_t{track.first_frame} * 1000 / cue_frames_per_s;
}

/// Converts a disc image's duration to samples. `duration_ms` is rounded, so a value that is within
/// rounding of a whole number of CD frames (1/75 s) is taken as exactly that many.
std::uint64_t image_samples(std::uint64_t duration_ms, std::uint64_t rate_hz) {
  const auto frames = (duration_ms * cue_frames_per_s + 500) / 1000;
  const auto exact_ms = frames * 1000 / cue_frames_per_s;
  return duration_ms == exact_ms || duration_ms == exact_ms + 1
             ? frames * rate_hz / cue_frames_per_s
             : (duration_ms * rate_hz + 999) / 1000;
}

/// The first track starts at sample 0, whatever the sheet says, so that no audio is left out.
CueCut cut_in_image(const CatalogueEntry& image, std::size_t index, std::uint64_t rate_hz) {
  const auto& tracks = image.cue.tracks;
  const auto start_of = [&](std::size_t each) -> std::uint64_t {
    return each == 0 ? 0 : tracks[each].first_frame * rate_hz / cue_frames_per_s;
  };
  const auto first = start_of(index);
  const auto end = index + 1 < tracks.size() ? start_of(index + 1)
                                             : image_samples(image.item.duration_ms, rate_hz);
  const auto& sound = image.item.details;
  return {image.item.id, first, std::max(end, first + 1) - first,
          seeks_exactly(sound) && sound.sample_rate_hz == rate_hz};
}

/// A cue track inherits most tags of its disc image, whose track gain becomes the album gain.
TextTags cue_track_tags(const TextTags& of_image, const CueTrack& track) {
  auto tags = track.tags;
  for (const auto& [name, value] : of_image) {
    const auto* row = text_tag_named(name);
    const bool names_the_artist =
        name == "artists" || name == "artistsort" || name == "musicbrainz_artistid";
    if (name == "replaygain_track_gain" || name == "replaygain_track_peak") {
      tags.emplace("replaygain_album" + name.substr(name.rfind('_')), value);
    } else if (row != nullptr && row->level != TagLevel::track && name != "totaltracks" &&
               (track.artist.empty() || !names_the_artist)) {
      tags.emplace(name, value);
    }
  }
  return tags;
}

std::string cue_track_file_name(const CueTrack& track) {
  constexpr std::size_t title_bytes_max = 200;
  auto end = std::min(track.title.size(), title_bytes_max);
  while (end < track.title.size() &&
         (static_cast<std::uint8_t>(track.title[end]) & 0xC0U) == 0x80) {
    ++end;
  }
  auto name = (track.number < 10 ? "0" : "") + std::to_string(track.number);
  name.append(end == 0 ? "" : " ").append(track.title, 0, end);
  std::ranges::replace(name, '/', '_');
  return name + ".flac";
}

/// A disc image's disc number. Each vinyl side is a disc, so "side C" and "disc 2, side A" give 3.
/// The file name overrides a disc tag of 1, which separate rips often all have.
std::uint32_t disc_of_image(std::string_view file_name, std::uint32_t tagged) {
  const auto [rest, side] = split_side(name_stem(file_name));
  const auto disc = tagged > 1 ? tagged : std::max(tagged, split_disc(rest).disc);
  if (side == 0) {
    return disc;
  }
  return side > 2 || disc <= 1 || side == tagged ? side : (2 * (disc - 1)) + side;
}

Item cue_track_item(const CatalogueEntry& image, const CueTrack& track, const CueCut& cut) {
  const auto& whole = image.item;
  const auto shape = PlainFlac::of(whole.details);
  auto item = whole;
  item.id = cue_track_id(whole.id, track);
  item.title = track.title.empty() ? "Track " + std::to_string(track.number) : track.title;
  item.artist = track.artist.empty() ? whole.artist : track.artist;
  item.track = track.number;
  item.duration_ms = std::max<std::uint64_t>(cut.sample_count * 1000 / shape.sample_rate_hz, 1);
  item.size = PlainFlac::head_bytes + shape.frame_bytes(cut.sample_count);
  item.mime = "audio/flac";
  auto& details = item.details;
  item.extension = details.container = details.audio_codec = "flac";
  details.album_artist = details.album_artist.empty() ? whole.artist : details.album_artist;
  details.tags = cue_track_tags(whole.details.tags, track);
  details.disc = disc_of_image(split_path(image.path).second, details.disc);
  details.sample_rate_hz = shape.sample_rate_hz;
  details.channels = shape.channels;
  details.bit_depth = shape.bit_depth;
  details.bitrate_kbps = shape.sample_rate_hz * shape.channels * shape.bit_depth / 1000;
  details.chapters.clear();
  details.has_lyrics = false;
  return item;
}

CatalogueEntry cue_track_entry(const CatalogueEntry& image, std::size_t index) {
  const auto& track = image.cue.tracks[index];
  CatalogueEntry entry;
  entry.cut = cut_in_image(image, index, PlainFlac::of(image.item.details).sample_rate_hz);
  entry.item = cue_track_item(image, track, entry.cut);
  entry.folder = image.folder;
  entry.path = join_path(split_path(image.path).first, cue_track_file_name(track));
  entry.mtime_ns = image.mtime_ns;
  entry.art_path = image.art_path;
  entry.probe_version = image.probe_version;
  entry.fingerprint = stable_hash(std::to_string(track.first_frame), image.fingerprint);
  // Hash the tags into the version: the served FLAC holds them, and a cue sheet edit changes them.
  const auto& item = entry.item;
  auto content = stable_hash(to_text(image.item.version), entry.cut.first_sample);
  for (const auto& text :
       {item.title, item.artist, item.album, item.details.album_artist, item.details.genre,
        std::to_string(item.details.year), std::to_string(item.details.disc)}) {
    content = stable_hash(text, content);
  }
  for (const auto& [name, value] : item.details.tags) {
    content = stable_hash(name + value, content);
  }
  entry.item.version = item_version_of(item.id, item.size, entry.mtime_ns, content);
  return entry;
}

}  // namespace

void take_cue_tracks(const CueSheet& sheet, CatalogueEntry& image) {
  auto& item = image.item;
  auto tracks = sheet.tracks;
  // Some sheets end with the lead-out, or with a data track that is not marked as such.
  const auto beyond = std::erase_if(
      tracks, [&](const CueTrack& track) { return cue_start_ms(track) + 1 >= item.duration_ms; });
  if (item.kind != ItemKind::audio || tracks.size() < 2 || beyond > 1) {
    return;
  }
  if (!item.details.is_audiobook) {
    image.cue.tracks = std::move(tracks);
  } else if (item.details.chapters.empty()) {
    tracks.resize(std::min(tracks.size(), chapters_max));
    for (const auto& track : tracks) {
      item.details.chapters.push_back({cue_start_ms(track), track.title});
    }
  }
}

std::vector<Slot> cue_tracks_of(const CatalogueStore& store, Slot image) {
  std::vector<Slot> slots;
  if (const auto& entry = store.at(image); entry.is_disc_image()) {
    for (const auto& track : entry.lists->cue->tracks) {
      slots.push_back(store.find(cue_track_id(entry.id, track)));
    }
  }
  return slots;
}

Slot first_cue_track(const CatalogueStore& store, Slot slot) {
  const auto& entry = store.at(slot);
  return entry.is_disc_image()
             ? store.find(cue_track_id(entry.id, entry.lists->cue->tracks.front()))
             : slot;
}

Slot image_of(const CatalogueStore& store, Slot slot) {
  const auto& entry = store.at(slot);
  return entry.is_cue_track() ? store.find(entry.lists->cue->cut.image) : slot;
}

bool is_corrected_cue_track(const CatalogueStore& known, Slot before, const CatalogueStore& store,
                            Slot slot) {
  const auto& former = known.at(before);
  const auto& track = store.at(slot);
  // Editing an embedded cue sheet changes the mtime, so an equal album also means the same file.
  const bool is_same_image =
      former.mtime_ns == track.mtime_ns ||
      (track.album != TextId::empty && known.text(former.album) == store.text(track.album));
  return track.is_cue_track() && is_same_image &&
         std::ranges::none_of(cue_tracks_of(store, image_of(store, slot)), [&](Slot other) {
           return other != slot && (store.at(other).fingerprint == former.fingerprint ||
                                    store.at(other).title() == former.title());
         });
}

void put_with_cue_tracks(CatalogueStore& store, const CatalogueEntry& entry) {
  const auto former = store.find(entry.item.id);
  auto stale = former == no_slot ? std::vector<Slot>() : cue_tracks_of(store, former);
  const auto image = store.put(entry);
  for (std::size_t index = 0; index < entry.cue.tracks.size(); ++index) {
    const auto slot = store.put(cue_track_entry(entry, index));
    store.set_unavailable(slot, store.is_unavailable(image));
    std::erase(stale, slot);
  }
  for (const auto slot : stale) {
    store.erase(store.at(slot).id);
  }
}

void erase_with_cue_tracks(CatalogueStore& store, Slot slot) {
  for (const auto track : cue_tracks_of(store, slot)) {
    store.erase(store.at(track).id);
  }
  store.erase(store.at(slot).id);
}

}  // namespace hearth::home
