#pragma once

#include "actors/access/rights.hpp"
#include "nodes/home/renderer/discovery.hpp"
#include "nodes/home/renderer/player.hpp"
#include "nodes/home/renderer/remote_control.hpp"

#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace hearth::renderer {

/// Who controls a player: a login, or `home::local_token()`.
struct Listener {
  NodeId home = {};
  home::Grant login = {};
};

/// RendererService keeps a `Player` for each listener and each renderer that they have used, and
/// finds those of their screens. Use it on the loop's thread, and destroy it after the loop has
/// stopped.
class RendererService final {
 public:
  explicit RendererService(PlayerContext context)
      : context_(std::move(context)), discovery_(context_.loop, context_.glib) {}

  /// The listener's screens, and then the renderers of the LAN if they may use those.
  /// Errors: those of `Discovery::list`, unless there is a screen.
  void list(const Listener& listener, const media::Reply<std::vector<Renderer>>& reply);
  /// `typed` is as `choose_renderer` takes it. "current" is the renderer that is playing or, if
  /// none is, the one that was named last. Errors: those of `Discovery::find`.
  void find_player(const Listener& listener, const std::string& typed,
                   const media::Reply<Player*>& reply);
  /// Stops what the holder of the local token plays in the LAN.
  void stop_all();

  /// Whether the logins of the owner and of persons may play in the LAN. No stops what they play.
  void allow_logins(bool is_allowed);
  [[nodiscard]] bool may_use_lan(const home::Grant& login) const {
    const auto rights = home::rights_of(login);
    return rights.kind == home::UserKind::local || (allows_logins_ && rights.is_household());
  }
  /// Gives `login` a screen, for as long as somebody else keeps its player.
  void add_screen(const home::GrantId& login, std::weak_ptr<Player> player);
  [[nodiscard]] Discovery& discovery() { return discovery_; }

 private:
  struct LanPlayer {
    LanPlayer(const PlayerContext& context, ControlPoint& control)
        : device(context, control), player(context.loop, context.source, device) {}
    RemoteControl device;
    Player player;
  };
  struct Seat {
    std::unique_ptr<media::MediaSource> source;  ///< Of a login.
    std::unique_ptr<PlayerContext> context;
    std::map<std::string, LanPlayer> players;  ///< By id. There are at most `renderers_max` ids.
    std::vector<std::weak_ptr<Player>> screens;
    std::string last_id;

    [[nodiscard]] std::vector<Player*> live_screens();
    void stop_lan();
  };

  [[nodiscard]] Player& lan_player(const Listener& listener, const Renderer& found);

  PlayerContext context_;
  Discovery discovery_;
  std::map<home::GrantId, Seat> seats_;  ///< By login.
  bool allows_logins_ = false;
};

}  // namespace hearth::renderer
