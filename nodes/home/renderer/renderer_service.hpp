#pragma once

#include "nodes/home/renderer/discovery.hpp"
#include "nodes/home/renderer/player.hpp"
#include "nodes/home/renderer/remote_control.hpp"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace hearth::renderer {

/// RendererService keeps one `Player` for each renderer that has been used, and finds those of the
/// screens. Use it on the loop's thread, and destroy it after the loop has stopped.
class RendererService final {
 public:
  /// Whether a login, or the local token, may see and control a screen.
  using Admits = std::function<bool(const home::Grant&)>;

  explicit RendererService(PlayerContext context)
      : context_(std::move(context)), discovery_(context_.loop, context_.glib) {}

  /// The listener's screens, and then the renderers of the LAN if they may use those. Unless it
  /// `searches`, it ends at once with the renderers that were seen before.
  /// Errors: those of `Discovery::list`, unless there is a screen.
  Task<std::vector<Renderer>> list(const Listener& listener, bool searches);
  /// `typed` is as `choose_renderer` takes it. "current" is the output on which the listener plays
  /// or, if there is none, the one that they named last. Errors: those of `Discovery::find`.
  Task<Player*> find_player(const Listener& listener, const std::string& typed);
  /// The player of the output with this id, whether or not that answers. Null if there is none.
  [[nodiscard]] Player* known_player(const Listener& listener, const std::string& id);
  /// Looks for a renderer that has gone, and lets its player follow it to another address or port.
  void search_again(const Listener& listener, const std::string& id);
  /// Whether any renderer or screen plays. One that is paused or has gone does not.
  [[nodiscard]] bool is_playing();
  /// Stops what the holder of the local token plays in the LAN.
  void stop_all() { stop_lan(true); }

  /// Whether the logins of the owner and of persons may play in the LAN. No stops what they play.
  void allow_logins(bool is_allowed);
  [[nodiscard]] bool may_use_lan(const home::Grant& login) const {
    const auto rights = home::rights_of(login);
    return rights.kind == home::UserKind::local || (allows_logins_ && rights.is_household());
  }
  /// Lists a screen for as long as somebody else keeps its player.
  void add_screen(std::weak_ptr<Player> player, Admits admits);
  [[nodiscard]] Discovery& discovery() { return discovery_; }

 private:
  struct LanPlayer {
    LanPlayer(const PlayerContext& base, ControlPoint& control)
        : source(base.loop, base.source),
          context{base.loop, base.glib, source, base.profiles_file},
          device(context, control),
          player(base.loop, source, device) {}
    ListenerSource source;
    PlayerContext context;
    RemoteControl device;
    Player player;
  };

  [[nodiscard]] std::vector<Player*> screens_of(const Listener& listener);
  [[nodiscard]] std::vector<Player*> players_of(const Listener& listener);
  Task<Player*> find_in_lan(Listener listener, const std::string& typed);
  void stop_lan(bool of_local_token);

  PlayerContext context_;
  Discovery discovery_;
  std::map<std::string, LanPlayer> players_;  ///< By id. There are at most `renderers_max` ids.
  std::vector<std::pair<std::weak_ptr<Player>, Admits>> screens_;
  std::map<home::GrantId, std::string> last_ids_;  ///< By login.
  bool allows_logins_ = false;
};

}  // namespace hearth::renderer
