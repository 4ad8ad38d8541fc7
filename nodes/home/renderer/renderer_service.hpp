#pragma once

#include "nodes/home/renderer/discovery.hpp"
#include "nodes/home/renderer/player.hpp"

#include <map>
#include <string>
#include <utility>

namespace hearth::renderer {

/// RendererService keeps one `Player` for each renderer that has been used.
/// Use it on the loop's thread, and destroy it after the loop has stopped.
class RendererService final {
 public:
  explicit RendererService(PlayerContext context)
      : context_(std::move(context)), discovery_(context_.loop, context_.glib) {}

  /// `typed` is as `choose_renderer` takes it. "current" is the renderer that is playing or, if
  /// none is, the one that was named last. Errors: those of `Discovery::find`.
  void find_player(const std::string& typed, const media::Reply<Player*>& reply);
  void stop_all();
  [[nodiscard]] Discovery& discovery() { return discovery_; }

 private:
  PlayerContext context_;
  Discovery discovery_;
  std::map<std::string, Player> players_;  ///< By id. There are at most `renderers_max` ids.
  std::string last_id_;
};

}  // namespace hearth::renderer
