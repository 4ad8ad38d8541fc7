#pragma once
// The parts of FFmpeg's command that songs and films share. Options are separated by spaces.

#include "messages/home/item.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace hearth::transcode {

/// Opens the file on the standard input, or the one that `SoundTrack::file` names. Each call opens
/// it anew, with a position of its own.
[[nodiscard]] std::string input_options(unsigned threads, std::uint64_t seek_ms,
                                        std::size_t file = 0);

/// Likewise for the film `item` itself, whose header is corrected where it misstates a sound.
[[nodiscard]] std::string film_input_options(const home::Item& item, unsigned threads,
                                             std::uint64_t seek_ms);

/// Opens the VobSub that follows all other files of `film`.
[[nodiscard]] std::string vobsub_input_options(const home::Item& film, std::uint64_t seek_ms);

/// Likewise for a recording whose timestamps jump. Its parts follow each other without a gap.
[[nodiscard]] std::string joined_input_options(const home::Item& recording, unsigned threads,
                                               std::uint64_t seek_ms);

/// Whether it is a transport stream or a program stream.
[[nodiscard]] bool is_mpeg_stream(const home::Item& item);

/// How much to decode before the start. A seek in an MPEG stream or in FLV misses key frames.
[[nodiscard]] std::uint64_t key_frame_search_ms(const home::Item& item);

/// The stream specifier of a track with this value of `stream`.
[[nodiscard]] std::string stream_specifier(const home::Item& item, std::uint32_t stream);

/// The stream specifier of a track in `ItemDetails::sounds`, or else of the default sound.
[[nodiscard]] std::string sound_specifier(const home::Item& item,
                                          std::optional<std::uint32_t> sound);

}  // namespace hearth::transcode
