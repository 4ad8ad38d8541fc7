#pragma once
// A copied picture can begin only at a key frame.

#include "nodes/home/media/library.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace hearth::media {

/// Reads `RenditionFormat::key_frames`. The text may come from somebody else's home, so times out
/// of order or range are left out.
[[nodiscard]] std::vector<std::uint64_t> key_frames_in(const std::string& text,
                                                       std::uint64_t duration_ms);

// These tasks use `item` only before they first wait.

/// The ascending times of a film's key frames in milliseconds, or none if it has no index of them.
Task<std::vector<std::uint64_t>> fetch_key_frames(Library library, const home::Item& item);

/// The time at which `rendition` really begins: the key frame before `start_ms` if it copies the
/// picture, and otherwise `start_ms`. A stream and subtitles that are both asked for with that time
/// as their `start_ms` are in step. It never fails.
Task<std::uint64_t> find_true_start(Library library, const home::Item& item,
                                    home::Rendition rendition);

/// For players that cannot be told the true start. Returns `rendition`, changed to convert the
/// picture if a copy would begin before `start_ms`.
Task<home::Rendition> start_exactly(Library library, const home::Item& item,
                                    home::Rendition rendition);

}  // namespace hearth::media
