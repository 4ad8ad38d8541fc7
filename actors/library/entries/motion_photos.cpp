#include "actors/library/entries/motion_photos.hpp"

#include "actors/library/entries/film_files.hpp"
#include "actors/library/names/text_folding.hpp"

#include <algorithm>

namespace hearth::home {

namespace {

/// Maps a motion photo's id to the id of its embedded video, and back.
ItemId with_inverted_bits(ItemId id) {
  for (auto& byte : id.bytes) {
    byte = static_cast<std::uint8_t>(~byte);
  }
  return id;
}

}  // namespace

ItemId embedded_motion_id(const StoredEntry& photo) {
  return film_facts(photo).motion.size == 0 ? ItemId{} : with_inverted_bits(photo.id);
}

ItemId file_holding(const CatalogueStore& store, const ItemId& id) {
  const auto photo = store.find(with_inverted_bits(id));
  return photo != no_slot && film_facts(store.at(photo)).motion.size != 0 ? store.at(photo).id : id;
}

Item motion_item(const Item& photo) {
  const auto& motion = photo.details.film.motion;
  auto video = photo;
  video.id = with_inverted_bits(photo.id);
  video.kind = ItemKind::video;
  video.mime = "video/mp4";
  video.extension = "mp4";
  video.size = motion.size;
  video.duration_ms = motion.duration_ms;
  video.width = motion.width;
  video.height = motion.height;
  video.art_extension.clear();
  auto& details = video.details;
  details.film.role = VideoRole::motion;
  details.container = "mp4";
  details.video_codec = motion.video_codec;
  details.video_level = motion.video_level;
  details.bit_depth = motion.bit_depth;
  details.bitrate_kbps = 8 * motion.size / std::max(motion.duration_ms, 1U);
  if (const auto sound = std::ranges::find_if(details.sounds, &SoundTrack::is_default);
      sound != details.sounds.end()) {
    details.audio_codec = sound->codec;
    details.sample_rate_hz = sound->sample_rate_hz;
    details.channels = sound->channels;
  }
  video.context = {.is_unavailable = photo.context.is_unavailable,
                   .file_name = std::string(name_stem(photo.context.file_name)) + ".mp4"};
  return video;
}

}  // namespace hearth::home
