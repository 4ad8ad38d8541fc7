#pragma once
// The multivariant playlist of a film, by Apple's HLS authoring specification.

#include "nodes/home/media/hls_playlist.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace hearth::media {

struct SubtitleListing {
  bool is_wanted = false;
  std::optional<std::uint32_t> shown = {};  ///< The index of the track that is on at the start.
};

/// The bandwidths, codecs and picture format of a film's or a song's `EXT-X-STREAM-INF` tag.
[[nodiscard]] std::string variant_attributes(const home::Item& film,
                                             const home::Rendition& variant);

/// Lists `best`, and if its picture is converted, lower qualities in H.264 and stereo AAC.
/// A copied HDR picture is followed by one such variant in SDR, if subtitles are wanted.
/// `url_of` names a media playlist. For a subtitle track it is given the format `webvtt`.
[[nodiscard]] std::string hls_variants(const home::Item& film, const home::Rendition& best,
                                       const SubtitleListing& subtitles,
                                       const RenditionUrl& url_of);

}  // namespace hearth::media
