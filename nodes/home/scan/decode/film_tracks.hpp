#pragma once
// Describes the picture, the sound tracks and the subtitles of a film.

#include "messages/home/item_details.hpp"
#include "nodes/home/scan/decode/av_input.hpp"

namespace hearth::home {

/// Whether the container leaves out a trait that only a decoded frame can tell.
[[nodiscard]] bool hides_picture_traits(const AVStream& video);

/// Null unless it is H.264, MPEG-2 or DV. It is valid until the next packet is read.
[[nodiscard]] const AVPacket* first_key_frame(AvInput& film, const AVStream& video);

/// Whether the film has a track or messages in which cameras log their position. A camera may find
/// its satellites late in a recording, so the log's content is not looked at.
[[nodiscard]] bool has_camera_log(const AvInput& film, const AVPacket* key_frame);

/// All but what `describe_key_frames` sets.
[[nodiscard]] PictureTraits picture_traits_of(const AvInput& film, AVStream& video,
                                              const AVPacket* key_frame);

/// Sets the lists of sounds and subtitles. A sound that cannot be decoded is only named in a tag.
void describe_tracks(const ByteSource& file, const AvInput& film, const AVPacket* key_frame,
                     ItemDetails& details);
/// Files mark any number of tracks as default. This marks one, and describes it in `details`.
void choose_default_sound(ItemDetails& details);

}  // namespace hearth::home
