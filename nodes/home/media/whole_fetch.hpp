#pragma once

#include "nodes/home/media/library.hpp"

#include <string>

namespace hearth::media {

/// Gathers a small rendition, such as subtitles, lyrics or key frames, in memory.
/// Errors: those of the stream, and `not_convertible` above 16 MiB.
Task<std::string> fetch_whole(MediaSource& source, const Fetch& fetch);

}  // namespace hearth::media
