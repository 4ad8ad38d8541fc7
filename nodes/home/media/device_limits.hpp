#pragma once
// Compares an item's streams with what a device plays. A fault is a sentence for people that says
// why the device cannot play the stream, and it is empty if the device can.

#include "nodes/home/media/playback_plan.hpp"

#include <string>
#include <string_view>

namespace hearth::media {

/// A file or stream that a device may be offered. An empty text stands for any value.
struct Offer {
  home::ItemKind kind = home::ItemKind::video;
  std::string_view mime = {};
  std::string_view container = {};
  std::string_view video_codec = {};
  std::string_view audio_codec = {};
};

/// Whether `DeviceAbilities::formats` accepts the offer.
[[nodiscard]] bool accepts(const DeviceAbilities& device, const Offer& offer);

/// The codec's own limits, with the device's general ones in place of those that it lacks.
[[nodiscard]] CodecLimits limits_of(const DeviceAbilities& device, std::string_view codec,
                                    home::ItemKind kind);

/// Considers only the limits, not `formats`.
[[nodiscard]] std::string picture_fault(const home::Item& film, const DeviceAbilities& device);
/// Likewise. `bit_depth` is zero for a film's sound.
[[nodiscard]] std::string sound_fault(const home::SoundTrack& sound, std::uint32_t bit_depth,
                                      const DeviceAbilities& device);

/// The fault of a codec that the device does not list.
[[nodiscard]] std::string codec_fault(std::string_view codec);

}  // namespace hearth::media
