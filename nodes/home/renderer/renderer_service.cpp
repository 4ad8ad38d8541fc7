#include "nodes/home/renderer/renderer_service.hpp"

#include <vector>

namespace hearth::renderer {

void RendererService::find_player(const std::string& typed, const media::Reply<Player*>& reply) {
  const bool means_current = typed == "current";
  std::vector<Player*> busy;
  for (auto& [id, player] : players_) {
    if (player.queue().is_loaded() && (means_current || typed == id)) {
      busy.push_back(&player);
    }
  }
  if (busy.size() == 1) {
    reply(busy.front());
    return;
  }
  if (means_current && (!busy.empty() || last_id_.empty())) {
    reply(Error{ErrorCode::value_invalid,
                std::string(busy.empty() ? "no renderer has been used yet"
                                         : "several renderers are playing") +
                    ": name one of `hearth renderer ls` with --on"});
    return;
  }
  discovery_.find(means_current ? last_id_ : typed, [this, reply](const Result<Renderer>& found) {
    if (!found) {
      reply(found.error());
      return;
    }
    last_id_ = found.value().id;
    auto& player = players_.try_emplace(last_id_, context_, discovery_.control()).first->second;
    player.set_renderer(found.value());
    reply(&player);
  });
}

void RendererService::stop_all() {
  for (auto& [id, player] : players_) {
    if (player.queue().is_loaded() || player.queue().state() == PlayState::starting) {
      player.stop([](const Result<void>& /*stopped*/) {});
    }
  }
}

}  // namespace hearth::renderer
