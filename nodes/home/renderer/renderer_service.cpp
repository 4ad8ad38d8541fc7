#include "nodes/home/renderer/renderer_service.hpp"

#include "messages/base/names.hpp"

#include <algorithm>

namespace hearth::renderer {

std::vector<Player*> RendererService::screens_of(const Listener& listener) {
  std::erase_if(screens_, [](const auto& screen) { return screen.first.expired(); });
  std::vector<Player*> admitted;
  for (const auto& [player, admits] : screens_) {
    if (admits(listener.login)) {
      admitted.push_back(player.lock().get());
    }
  }
  return admitted;
}

std::vector<Player*> RendererService::players_of(const Listener& listener) {
  auto players = screens_of(listener);
  // A device that is slow to stop, or refuses to, must not keep a login in control of it.
  if (may_use_lan(listener.login)) {
    for (auto& [id, each] : players_) {
      players.push_back(&each.player);
    }
  }
  return players;
}

Task<std::vector<Renderer>> RendererService::list(const Listener& listener, bool searches) {
  std::vector<Renderer> outputs;
  for (const auto* screen : screens_of(listener)) {
    outputs.push_back(screen->renderer());
  }
  if (!may_use_lan(listener.login)) {
    co_return outputs;
  }
  Result<std::vector<Renderer>> found = discovery_.known();
  if (searches) {
    const auto search = [this](const auto& reply) { discovery_.list(reply); };
    found = co_await Task<std::vector<Renderer>>::of_reply(search).result();
  }
  if (found) {
    outputs.insert(outputs.end(), found.value().begin(), found.value().end());
  }
  co_return outputs.empty() ? found : outputs;
}

Player* RendererService::known_player(const Listener& listener, const std::string& id) {
  for (auto* player : players_of(listener)) {
    if (player->renderer().id == id) {
      return player;
    }
  }
  return nullptr;
}

Task<Player*> RendererService::find_player(const Listener& listener, const std::string& typed) {
  auto& last_id = last_ids_[listener.login.id];
  const bool means_current = typed == "current";
  auto busy = players_of(listener);
  std::erase_if(busy, [&](const Player* player) {
    return !player->queue().is_loaded() ||
           (means_current ? player->listener().login.id != listener.login.id
                          : typed != player->renderer().id);
  });
  if (busy.size() == 1) {
    co_return busy.front();
  }
  if (means_current && (!busy.empty() || last_id.empty())) {
    co_return Error{ErrorCode::value_invalid,
                    std::string(busy.empty() ? "no renderer has been used yet"
                                             : "several renderers are playing") +
                        ": name one of `hearth renderer ls` with --on"};
  }
  const auto wanted = means_current ? last_id : typed;
  for (auto* screen : screens_of(listener)) {
    if (screen->renderer().id == wanted || name_key(screen->renderer().name) == name_key(wanted)) {
      last_id = screen->renderer().id;
      co_return screen;
    }
  }
  if (!may_use_lan(listener.login)) {
    co_return screen_has_ended();
  }
  co_return co_await find_in_lan(listener, wanted);
}

Task<Player*> RendererService::find_in_lan(Listener listener, const std::string& typed) {
  const auto search = [&](const auto& reply) { discovery_.find(typed, reply); };
  const auto found = co_await Task<Renderer>::of_reply(search);
  // The owner may have said no during the search.
  if (!may_use_lan(listener.login)) {
    co_return screen_has_ended();
  }
  last_ids_[listener.login.id] = found.id;
  auto& each = players_.try_emplace(found.id, context_, discovery_.control()).first->second;
  each.device.set_target(found);
  co_return &each.player;
}

void RendererService::search_again(const Listener& listener, const std::string& id) {
  if (players_.contains(id)) {
    find_in_lan(listener, id).detach();
  }
}

bool RendererService::is_playing() {
  const auto plays = [](const Player& player) {
    return player.queue().state() == PlayState::playing && !player.is_gone();
  };
  return std::ranges::any_of(players_,
                             [&](const auto& each) { return plays(each.second.player); }) ||
         std::ranges::any_of(screens_, [&](const auto& screen) {
           const auto player = screen.first.lock();
           return player && plays(*player);
         });
}

void RendererService::stop_lan(bool of_local_token) {
  for (auto& [id, each] : players_) {
    if (each.player.listener().is_local() == of_local_token &&
        !each.player.queue().list().ids.empty()) {
      each.player.stop([](const Result<void>& /*stopped*/) {});
    }
  }
}

void RendererService::allow_logins(bool is_allowed) {
  allows_logins_ = is_allowed;
  if (!is_allowed) {
    stop_lan(false);
  }
}

void RendererService::add_screen(std::weak_ptr<Player> player, Admits admits) {
  screens_.emplace_back(std::move(player), std::move(admits));
}

}  // namespace hearth::renderer
