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

void RendererService::list(const Listener& listener, bool searches,
                           const media::Reply<std::vector<Renderer>>& reply) {
  std::vector<Renderer> screens;
  for (const auto* screen : screens_of(listener)) {
    screens.push_back(screen->renderer());
  }
  const auto add_screens = [screens, reply](Result<std::vector<Renderer>> found) {
    if (found) {
      found.value().insert(found.value().begin(), screens.begin(), screens.end());
    }
    reply(found || screens.empty() ? found : screens);
  };
  if (!may_use_lan(listener.login)) {
    reply(screens);
  } else if (searches) {
    discovery_.list(add_screens);
  } else {
    add_screens(discovery_.known());
  }
}

Player* RendererService::known_player(const Listener& listener, const std::string& id) {
  for (auto* player : players_of(listener)) {
    if (player->renderer().id == id) {
      return player;
    }
  }
  return nullptr;
}

void RendererService::find_player(const Listener& listener, const std::string& typed,
                                  const media::Reply<Player*>& reply) {
  auto& last_id = last_ids_[listener.login.id];
  const bool means_current = typed == "current";
  auto busy = players_of(listener);
  std::erase_if(busy, [&](const Player* player) {
    return !player->queue().is_loaded() ||
           (means_current ? player->listener().login.id != listener.login.id
                          : typed != player->renderer().id);
  });
  if (busy.size() == 1) {
    reply(busy.front());
    return;
  }
  if (means_current && (!busy.empty() || last_id.empty())) {
    reply(Error{ErrorCode::value_invalid,
                std::string(busy.empty() ? "no renderer has been used yet"
                                         : "several renderers are playing") +
                    ": name one of `hearth renderer ls` with --on"});
    return;
  }
  const auto wanted = means_current ? last_id : typed;
  for (auto* screen : screens_of(listener)) {
    if (screen->renderer().id == wanted || name_key(screen->renderer().name) == name_key(wanted)) {
      last_id = screen->renderer().id;
      reply(screen);
      return;
    }
  }
  if (may_use_lan(listener.login)) {
    find_in_lan(listener, wanted, reply);
  } else {
    reply(screen_has_ended());
  }
}

void RendererService::find_in_lan(const Listener& listener, const std::string& typed,
                                  const media::Reply<Player*>& reply) {
  discovery_.find(typed, [this, listener, reply](const Result<Renderer>& found) {
    if (!found) {
      reply(found.error());
      return;
    }
    // The owner may have said no during the search.
    if (!may_use_lan(listener.login)) {
      reply(screen_has_ended());
      return;
    }
    last_ids_[listener.login.id] = found.value().id;
    auto& each =
        players_.try_emplace(found.value().id, context_, discovery_.control()).first->second;
    each.device.set_target(found.value());
    reply(&each.player);
  });
}

void RendererService::search_again(const Listener& listener, const std::string& id) {
  if (players_.contains(id)) {
    find_in_lan(listener, id, [](const Result<Player*>& /*found*/) {});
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
