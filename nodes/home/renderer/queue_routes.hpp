#pragma once
// GET and PUT /renderers/{renderer}/queue.

#include "nodes/home/renderer/playback_json.hpp"
#include "nodes/home/renderer/renderer_service.hpp"

namespace hearth::renderer {

void show_queue(Player& player, const Caller& caller);
void change_queue(Player& player, const Caller& caller, RendererService& renderers);

}  // namespace hearth::renderer
