#pragma once

#include "nodes/home/media/media_source.hpp"

#include <string>

namespace hearth::media {

/// Gathers a small rendition, such as subtitles, lyrics or key frames, in memory. Call it on the
/// source's thread. `reply` is called once, unless the source stops first.
/// Errors: those of the stream, and `not_convertible` above 16 MiB.
void fetch_whole(MediaSource& source, const Fetch& fetch, Reply<std::string> reply);

}  // namespace hearth::media
