#pragma once
// POST …/items/{item}/playback, and the fields of an item from which a player's menus are made.

#include "nodes/common/http/router.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/api/playback_request.hpp"

#include <nlohmann/json_fwd.hpp>
#include <string>

namespace hearth::gateway {

[[nodiscard]] http::RouteHandler playback_route(const ApiContext& context);

/// The URL that plays `item` as planned.
[[nodiscard]] std::string planned_url(const home::Item& item, const media::PlaybackPlan& plan,
                                      const PlaybackRequest& asked, const MediaUrls& urls);

/// Adds a film's tracks and traits. `base` is its media URL without an extension.
void add_tracks(nlohmann::ordered_json& json, const home::ItemDetails& details,
                const std::string& base);

}  // namespace hearth::gateway
