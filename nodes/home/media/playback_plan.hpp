#pragma once
// The one decision on how a device gets an item: as it is, remuxed or converted.

#include "messages/home/item.hpp"
#include "messages/home/rendition.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::media {

/// One family of files that a device plays. An empty list accepts every value, and a codec that the
/// home did not report passes every list. Containers and codecs are named as in `ItemDetails`, and
/// the container "hls" stands for what the device plays as HLS.
struct PlayableFormat {
  home::ItemKind kind = home::ItemKind::audio;
  std::vector<std::string> mimes = {};  ///< As in `Item::mime`.
  std::vector<std::string> containers = {};
  std::vector<std::string> video_codecs = {};
  std::vector<std::string> audio_codecs = {};
};

/// The limits of one decoder. A number above zero replaces the general limit in `DeviceAbilities`,
/// and an empty list accepts every value. An entry does not make a codec playable: `formats` does.
struct CodecLimits {
  std::string codec = {};                  ///< FFmpeg's name, such as "hevc" or "ac3".
  std::vector<std::string> profiles = {};  ///< As in `PictureTraits`.
  std::vector<std::string> tags = {};      ///< As in `PictureTraits`. Apple plays only "hvc1".
  std::uint32_t level_max = 0;             ///< As in `ItemDetails::video_level`.
  std::uint32_t bit_depth_max = 0;
  std::uint32_t width_max = 0;
  std::uint32_t height_max = 0;
  std::uint32_t frame_rate_max = 0;  ///< Frames a second.
  std::uint32_t channels_max = 0;
  std::uint32_t sample_rate_max_hz = 0;
};

/// What a device plays. A limit of zero means no limit.
///
/// Surround sound that must be converted becomes AC-3 if `formats` lists that codec for the film
/// target, or AAC if `codecs` states six channels for it. Otherwise it becomes stereo AAC.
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
  std::uint32_t frame_rate_max = 0;
  std::vector<CodecLimits> codecs = {};
  /// What films are remuxed or transcoded to: `mpegts`, or `hls_segment` for HLS.
  home::RenditionFormat film_target = home::RenditionFormat::mpegts;
  bool shows_hdr = true;
  bool deinterlaces = true;
  /// True for a TV, which has menus for a file's sound and subtitles. A browser plays the first
  /// sound track, and shows no picture subtitles.
  bool chooses_tracks = true;
  /// It fails when it seeks in an open GOP of H.264, so it gets such a picture copied into HLS.
  bool needs_closed_gops = false;
  /// Whether it decodes the picture of the file with this id, if it has judged that itself. Such a
  /// verdict takes the place of `CodecLimits::profiles`.
  std::map<ItemId, bool> picture_verdicts = {};
};

/// What happens to one stream, from the least work to the most.
enum class Handling : std::uint8_t {
  none,   ///< There is no such stream, or none is wanted.
  keep,   ///< The device reads it from the original file.
  remux,  ///< It is copied into another container.
  convert,
};

/// What a person asked for. The languages in `item.context` decide what is left open.
struct PlaybackChoices {
  std::uint32_t bitrate_max_kbps = 0;
  std::uint32_t height_max = 0;             ///< 720 is 720p, also for an upright picture.
  std::optional<std::uint32_t> sound = {};  ///< An index into `ItemDetails::sounds`.
  /// An index into `ItemDetails::subtitles`, which `picture_subtitles` continue.
  std::optional<std::uint32_t> subtitle = {};
  bool wants_forced_only = false;  ///< Subtitles are turned off, which leaves the forced lines.
  /// `remux` or `convert`, after a player has failed with less.
  Handling handling_min = Handling::keep;
};

enum class PlaybackMethod : std::uint8_t {
  original,
  remux,  ///< The main stream is copied into another container. A film's sound may be encoded.
  transcode,
};

struct StreamPlan {
  Handling handling = Handling::none;
  std::string reason = {};  ///< A sentence for people. It is empty for `none`.
  /// Which sound or subtitle, counted as in `PlaybackChoices`.
  std::optional<std::uint32_t> track = {};
};

struct PlaybackPlan {
  PlaybackMethod method = PlaybackMethod::original;
  home::Rendition rendition = {};  ///< For `Fetch`. Set its `start_ms` to seek.
  StreamPlan picture = {};
  StreamPlan sound = {};
  /// Unless `rendition.burnt_subtitle` is set, a text track is the caller's to offer as a file.
  StreamPlan subtitles = {};
};

/// The cheapest way to play `item`. A choice of a track that the item lacks is ignored.
[[nodiscard]] PlaybackPlan plan_playback(const home::Item& item, const DeviceAbilities& device,
                                         const PlaybackChoices& choices = {});

/// The Content-Type of a rendition. That of LPCM states its rate and channels.
[[nodiscard]] std::string mime_of(const home::Item& item, const home::Rendition& rendition);

/// Without the dot. For the original, it is a view of `item.extension`.
[[nodiscard]] std::string_view extension_of(const home::Item& item,
                                            const home::Rendition& rendition);

}  // namespace hearth::media
