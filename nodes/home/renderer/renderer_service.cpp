#include "nodes/home/renderer/renderer_service.hpp"

#include "messages/base/names.hpp"
#include "nodes/home/media/grant_source.hpp"

namespace hearth::renderer {

std::vector<Player*> RendererService::Seat::live_screens() {
  std::erase_if(screens, [](const std::weak_ptr<Player>& screen) { return screen.expired(); });
  std::vector<Player*> live;
  live.reserve(screens.size());
  for (const auto& screen : screens) {
    live.push_back(screen.lock().get());
  }
  return live;
}

void RendererService::Seat::stop_lan() {
  for (auto& [id, each] : players) {
    if (each.player.queue().is_loaded() || each.player.queue().state() == PlayState::starting) {
      each.player.stop([](const Result<void>& /*stopped*/) {});
    }
  }
}

void RendererService::list(const Listener& listener,
                           const media::Reply<std::vector<Renderer>>& reply) {
  std::vector<Renderer> screens;
  for (const auto* screen : seats_[listener.login.id].live_screens()) {
    screens.push_back(screen->renderer());
  }
  if (!may_use_lan(listener.login)) {
    reply(screens);
    return;
  }
  discovery_.list([screens, reply](Result<std::vector<Renderer>> found) {
    if (found) {
      found.value().insert(found.value().begin(), screens.begin(), screens.end());
    }
    reply(found || screens.empty() ? found : screens);
  });
}

void RendererService::find_player(const Listener& listener, const std::string& typed,
                                  const media::Reply<Player*>& reply) {
  auto& seat = seats_[listener.login.id];
  const bool means_current = typed == "current";
  const auto screens = seat.live_screens();
  auto busy = screens;
  // A device that is slow to stop, or refuses to, must not keep a login in control of it.
  if (may_use_lan(listener.login)) {
    for (auto& [id, each] : seat.players) {
      busy.push_back(&each.player);
    }
  }
  std::erase_if(busy, [&](const Player* player) {
    return !player->queue().is_loaded() || (!means_current && typed != player->renderer().id);
  });
  if (busy.size() == 1) {
    reply(busy.front());
    return;
  }
  if (means_current && (!busy.empty() || seat.last_id.empty())) {
    reply(Error{ErrorCode::value_invalid,
                std::string(busy.empty() ? "no renderer has been used yet"
                                         : "several renderers are playing") +
                    ": name one of `hearth renderer ls` with --on"});
    return;
  }
  const auto wanted = means_current ? seat.last_id : typed;
  for (auto* screen : screens) {
    if (screen->renderer().id == wanted || name_key(screen->renderer().name) == name_key(wanted)) {
      seat.last_id = screen->renderer().id;
      reply(screen);
      return;
    }
  }
  const Error ended{ErrorCode::not_found, "this screen has ended: add it again with its new code"};
  if (!may_use_lan(listener.login)) {
    reply(ended);
    return;
  }
  discovery_.find(wanted, [this, listener, reply, ended](const Result<Renderer>& found) {
    if (!found) {
      reply(found.error());
      return;
    }
    // The owner may have said no during the search.
    may_use_lan(listener.login) ? reply(&lan_player(listener, found.value())) : reply(ended);
  });
}

Player& RendererService::lan_player(const Listener& listener, const Renderer& found) {
  auto& seat = seats_[listener.login.id];
  if (!seat.context) {
    if (!listener.login.id.is_zero()) {
      seat.source = std::make_unique<media::GrantSource>(context_.loop, context_.source,
                                                         listener.home, listener.login);
    }
    seat.context = std::make_unique<PlayerContext>(
        PlayerContext{context_.loop, context_.glib, seat.source ? *seat.source : context_.source,
                      context_.profiles_file});
  }
  seat.last_id = found.id;
  auto& each =
      seat.players.try_emplace(found.id, *seat.context, discovery_.control()).first->second;
  each.device.set_target(found);
  return each.player;
}

void RendererService::stop_all() {
  seats_[{}].stop_lan();
}

void RendererService::allow_logins(bool is_allowed) {
  allows_logins_ = is_allowed;
  for (auto& [login, seat] : seats_) {
    if (!is_allowed && !login.is_zero()) {
      seat.stop_lan();
    }
  }
}

void RendererService::add_screen(const home::GrantId& login, std::weak_ptr<Player> player) {
  seats_[login].screens.push_back(std::move(player));
}

}  // namespace hearth::renderer
