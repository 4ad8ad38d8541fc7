#pragma once
// A file with its tracks, as Jellyfin's MediaSourceInfo.

#include "nodes/home/jellyfin/call.hpp"
#include "nodes/home/jellyfin/device_profile.hpp"

namespace hearth::jellyfin {

enum class TrackKind : std::uint8_t { picture, sound, subtitle };

/// Turns Jellyfin's stream index, which counts all kinds together, into the index that
/// `media::PlaybackChoices` takes. Returns nothing if that stream is not of this kind.
[[nodiscard]] std::optional<std::uint32_t> track_at(const home::Item& file, TrackKind kind,
                                                    std::optional<std::int64_t> stream_index);

/// The index counts the text subtitles, and then those that are pictures.
[[nodiscard]] const home::Subtitle& subtitle_at(const home::ItemDetails& details,
                                                std::uint32_t index);
/// Such as "ger". Apps compare the codes of tracks and of preferences as texts.
[[nodiscard]] std::string language_code(const std::string& language);

/// Each version as an item by itself, beginning with `first`.
[[nodiscard]] std::vector<home::Item> versions_of(const home::Item& item, const ItemId& first);

[[nodiscard]] Json source_dto(const App& app, const home::Item& file, const DeviceProfile& profile,
                              const media::PlaybackPlan& plan);

/// The URL of a converted or remuxed file, from the server's root.
[[nodiscard]] std::string stream_url(const App& app, const home::Item& file,
                                     const home::Rendition& rendition);

}  // namespace hearth::jellyfin
