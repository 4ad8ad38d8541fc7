#pragma once
// Describes the picture, the sound tracks and the subtitles of a film.

#include "messages/home/item_details.hpp"
#include "nodes/home/scan/decode/av_input.hpp"

namespace hearth::home {

/// Whether the container leaves out a trait that only a decoded frame can tell.
[[nodiscard]] bool hides_picture_traits(const AVStream& video);

/// All but what `describe_key_frames` sets. It may read the first frame.
[[nodiscard]] PictureTraits picture_traits_of(AvInput& film, AVStream& video);

/// Sets the lists of sounds and subtitles.
void describe_tracks(const AvInput& film, ItemDetails& details);
/// Files mark any number of tracks as default. This marks one, and describes it in `details`.
void choose_default_sound(ItemDetails& details);

}  // namespace hearth::home
