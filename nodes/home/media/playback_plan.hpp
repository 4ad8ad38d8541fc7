#pragma once
// Decides whether a device gets an item as it is, remuxed or transcoded.

#include "messages/home/home_messages.hpp"
#include "messages/home/rendition.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::media {

/// One family of files that a device plays. An empty list accepts every value, and a codec that the
/// home did not report passes every list. Containers and codecs are named as in `ItemDetails`.
struct PlayableFormat {
  home::ItemKind kind = home::ItemKind::audio;
  std::vector<std::string> mimes = {};  ///< As in `Item::mime`.
  std::vector<std::string> containers = {};
  std::vector<std::string> video_codecs = {};
  std::vector<std::string> audio_codecs = {};
};

/// What a device plays. A limit of zero means no limit.
struct DeviceAbilities {
  /// If no entry has an item's kind, the device plays every format of that kind.
  std::vector<PlayableFormat> formats = {};
  /// What audio is transcoded to. MP3 replaces LPCM that would exceed the bit-rate limit.
  home::RenditionFormat audio_target = home::RenditionFormat::mp3;
  std::uint32_t sample_rate_max_hz = 0;
  std::uint32_t channels_max = 0;
  std::uint32_t audio_bit_depth_max = 0;
  std::uint32_t width_max = 0;  ///< Of films.
  std::uint32_t height_max = 0;
  std::uint32_t video_bit_depth_max = 0;
  std::uint32_t h264_level_max = 0;  ///< 41 is level 4.1.
};

enum class PlaybackMethod : std::uint8_t {
  original,
  remux,  ///< The main stream is copied into another container. A film's sound may be encoded.
  transcode,
};

struct PlaybackPlan {
  PlaybackMethod method = PlaybackMethod::original;
  home::Rendition rendition = {};  ///< For `Fetch`. Set its `start_ms` to seek.
};

/// The cheapest way to play `item`. A `bitrate_max_kbps` of zero means no limit.
[[nodiscard]] PlaybackPlan plan_playback(const home::Item& item, const DeviceAbilities& device,
                                         std::uint32_t bitrate_max_kbps = 0);

/// The Content-Type of a rendition. That of LPCM states its rate and channels.
[[nodiscard]] std::string mime_of(const home::Item& item, const home::Rendition& rendition);

/// Without the dot. For the original, it is a view of `item.extension`.
[[nodiscard]] std::string_view extension_of(const home::Item& item,
                                            const home::Rendition& rendition);

}  // namespace hearth::media
