#pragma once
// The text tags that a home reads into `ItemDetails::tags`. A new row is all that a further tag
// needs: libraries are probed again, and the tag appears in the API, in search and in the app.

#include "messages/home/item_details.hpp"

#include <iterator>
#include <string_view>

namespace hearth::home {

struct TextTag {
  std::string_view name;  ///< In the API. Lower-case words, joined by "_".
  /// What TagLib and FFmpeg call it, separated by spaces. Each is in lower case, and without the
  /// spaces and the characters "_-./" that it may have in a file.
  std::string_view keys;
};

inline constexpr TextTag text_tags[] = {
    {"composer", "composer"},
    {"conductor", "conductor wmconductor"},
    {"musicbrainz_recording_id", "musicbrainztrackid"},
};
static_assert(std::size(text_tags) <= tags_max);

}  // namespace hearth::home
