#pragma once

#include "messages/home/item.hpp"
#include "messages/home/rendition.hpp"
#include "nodes/home/media/subtitle_timing.hpp"

#include <cstdint>
#include <span>
#include <string>
#include <vector>

namespace hearth::transcode {

/// The time of a film's start inside FFmpeg, and in HLS segments.
inline constexpr std::int64_t timeline_start_ms = media::hls_first_timestamp / 90;
/// A track is padded for so long after its end, unless the prober found that it ends much earlier.
inline constexpr std::uint64_t usual_padding_ms = 3000;

/// The arguments with which FFmpeg 5.1 or later reads the file on its standard input and writes the
/// rendition to its standard output. They hold no text from the item. For HLS, FFmpeg goes on to
/// the end of the film, and a converted picture has key frames at the ascending times `cuts_ms`.
/// An economical picture costs less CPU and has less detail. It has the same size and parameter
/// sets, so a player can go on with it in mid-film.
/// Precondition: `media::check_transcode` accepts the rendition, which has a film format.
[[nodiscard]] std::vector<std::string> ffmpeg_arguments(const home::Item& item,
                                                        const home::Rendition& rendition,
                                                        std::span<const std::uint64_t> cuts_ms,
                                                        bool is_economical);

/// Whether a second run gives the same bytes. x264's rate limiter depends on thread timing, and
/// a segment's bytes on where its process began.
[[nodiscard]] bool is_reproducible(const home::Item& item, const home::Rendition& rendition);

}  // namespace hearth::transcode
