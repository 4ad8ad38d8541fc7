#pragma once

#include "nodes/home/media/lyrics.hpp"

#include <nlohmann/json_fwd.hpp>

namespace hearth::gateway {

/// Adds the fields that only tracks, albums and artists have to the JSON of `item`.
void add_music_fields(nlohmann::ordered_json& json, const home::Item& item);
[[nodiscard]] nlohmann::ordered_json lyrics_json(const media::Lyrics& lyrics);

}  // namespace hearth::gateway
