#pragma once
// Reads TagLib's tags by their own names. Its property maps lack ratings, chapters, timed lyrics
// and most of MP4's free-form tags, differ between its versions, and are slow to build.

#include "nodes/home/scan/decode/media_tags.hpp"

#include <taglib/asftag.h>
#include <taglib/id3v2tag.h>
#include <taglib/mp4tag.h>
#include <taglib/tpropertymap.h>

namespace hearth::home {

/// Makes TagLib pass on the bytes of ID3 text that claims to be Latin-1, which often is in another
/// code page. Call it before a file is opened.
void keep_legacy_id3_text();

[[nodiscard]] MediaTags read_native_tags(const TagLib::ID3v2::Tag& tag);
[[nodiscard]] MediaTags read_native_tags(const TagLib::MP4::Tag& tag);
[[nodiscard]] MediaTags read_native_tags(TagLib::ASF::Tag& tag);
/// For Vorbis comments, APE and ID3v1.
[[nodiscard]] MediaTags read_native_tags(const TagLib::PropertyMap& properties);

}  // namespace hearth::home
