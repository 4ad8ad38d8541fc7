#pragma once

#include "messages/home/item.hpp"

#include <nlohmann/json_fwd.hpp>

namespace hearth::gateway {

/// Adds the chapters of an audio file or a video, if it has any.
void add_chapters(nlohmann::ordered_json& json, const home::Item& item);
/// Adds the credits of a film or a series, the files of a shot, and the filters of a view.
void add_film_fields(nlohmann::ordered_json& json, const home::Item& item);

}  // namespace hearth::gateway
