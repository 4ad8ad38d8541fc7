#pragma once

#include "messages/home/home_messages.hpp"
#include "messages/home/rendition.hpp"

#include <string>
#include <vector>

namespace hearth::transcode {

/// The arguments with which FFmpeg 5.1 or later reads the file on its standard input and writes the
/// rendition to its standard output. They hold no text from the item.
/// Precondition: `media::check_transcode` accepts the rendition, which has a film format.
[[nodiscard]] std::vector<std::string> ffmpeg_arguments(const home::Item& item,
                                                        const home::Rendition& rendition);

/// Whether a second run gives the same bytes. x264's rate limiter depends on thread timing.
[[nodiscard]] bool is_reproducible(const home::Item& item, const home::Rendition& rendition);

}  // namespace hearth::transcode
