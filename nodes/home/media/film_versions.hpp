#pragma once
// The one rule for which version of a film a device gets.

#include "nodes/home/media/playback_plan.hpp"

namespace hearth::media {

/// One of `film.versions`, with the title, the marks and the languages of `film`. It has no
/// versions itself. For any other id, it is `film`.
[[nodiscard]] home::Item version_named(const home::Item& film, const ItemId& version);

/// The version in which the person has begun another cut than that of the card, or else `film.id`.
[[nodiscard]] ItemId version_to_resume(const home::Item& film);

/// The version of the card `film` that suits `device` and the limits in `choices` best. A file that
/// is no card was asked for by itself, and so is one whose tracks `choices` name. A version that
/// the home converts too slowly, or a larger one, is converted only if there is no other.
[[nodiscard]] home::Item choose_version(const home::Item& film, const DeviceAbilities& device,
                                        const PlaybackChoices& choices = {});

}  // namespace hearth::media
