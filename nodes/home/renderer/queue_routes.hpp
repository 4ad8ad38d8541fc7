#pragma once
// GET and PUT /renderers/{renderer}/queue.

#include "nodes/home/renderer/playback_json.hpp"
#include "nodes/home/renderer/renderer_service.hpp"

namespace hearth::renderer {

// These tasks use `player` only before they first wait, because a screen may end meanwhile.

Task<> show_queue(Player& player, Caller caller);
Task<> change_queue(Player& player, Caller caller, RendererService& renderers);

}  // namespace hearth::renderer
