#pragma once
// The tags of an item as a converted file states them, by the mappings of MusicBrainz Picard.

#include "messages/base/types.hpp"
#include "messages/home/item.hpp"
#include "messages/home/rendition.hpp"

namespace hearth::transcode {

/// Version 2.4.
[[nodiscard]] Bytes id3v2_tag(const home::Item& item);

/// For FLAC or Opus. It has at most 8000 bytes, and leaves out the longest tags if it must.
[[nodiscard]] Bytes vorbis_comment(const home::Item& item, home::RenditionFormat format);

}  // namespace hearth::transcode
