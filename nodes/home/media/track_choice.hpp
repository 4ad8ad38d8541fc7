#pragma once
// Which sound and which subtitles a person gets. `plan_playback` decides how.

#include "messages/home/item.hpp"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::media {

struct PlaybackChoices;

/// The track with this index in `ItemDetails::sounds`, or else the default one. For an item without
/// that list, it is made of the item's own codec, channels and rate.
[[nodiscard]] home::SoundTrack sound_of(const home::Item& item, std::optional<std::uint32_t> index);

/// The sound that the person has chosen for this film or its series, if the item has it.
[[nodiscard]] std::optional<std::uint32_t> chosen_sound(const home::Item& item);

/// The chosen sound, or the main track in the person's language, or else in that of the default
/// track. Of several, one that the device `plays` is preferred. Unset if the item lists no sounds.
[[nodiscard]] std::optional<std::uint32_t> preferred_sound(
    const home::Item& item, const std::function<bool(const home::SoundTrack&)>& plays);

/// One main track for each language besides that of `chosen`, and at most three.
[[nodiscard]] std::vector<std::uint32_t> sounds_in_other_languages(const home::Item& item,
                                                                   const home::SoundTrack& chosen);

/// The full track in `language`, or else the forced lines that belong to `sound_language`. Text is
/// preferred to pictures. The index counts `subtitles` and then `picture_subtitles`.
[[nodiscard]] std::optional<std::uint32_t> preferred_subtitle_track(
    const home::Item& item, std::string_view language, std::string_view sound_language);

/// The subtitles that the person has chosen for this film or its series, or else those that their
/// languages lead to.
[[nodiscard]] std::optional<std::uint32_t> usual_subtitle_track(const home::Item& item,
                                                                std::string_view sound_language);

/// The languages of a `SetLanguages` that remembers the tracks in `choices`, which must exist.
[[nodiscard]] home::Languages languages_choosing(const home::Item& item,
                                                 const PlaybackChoices& choices);

/// A name for a menu, such as "English (forced)".
[[nodiscard]] std::string subtitle_name(const home::Subtitle& subtitle);

}  // namespace hearth::media
