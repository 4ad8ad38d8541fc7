#pragma once
// What a player is asked to play or to change, and how requests say so.

#include "nodes/common/http/message.hpp"
#include "nodes/home/media/play_rule.hpp"
#include "nodes/home/renderer/listener_source.hpp"
#include "nodes/home/renderer/track_list.hpp"
#include "nodes/home/renderer/track_wishes.hpp"

#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <optional>

namespace hearth::renderer {

struct PlayRequest {
  Listener listener = {};
  media::PlayWish wish = {};  ///< With `order.ids`, only its home and `resumes` count.
  ListEdit order = {};        ///< If it has ids, there is at least one, and an index is among them.
  std::optional<Millis> start = {};
  TrackWishes wishes = {};
  bool is_paused = false;
  std::optional<std::uint32_t> revision = {};  ///< If set, only this queue may be replaced.
  ItemId list = {};                            ///< As in `home::SaveQueue`.
  bool is_for_starter = false;                 ///< See `FormerQueues`.
};

/// Reads the body of POST /renderers/{renderer}/play. Without a member `home`, it takes the
/// listener's. Errors: `value_invalid`, `home_unknown` and `item_unknown`.
[[nodiscard]] Result<PlayRequest> read_play_request(const http::Request& request,
                                                    const Listener& listener);

/// Reads the members `items`, `index`, `repeat`, `shuffle` and `unshuffled`, whose types were
/// checked. An empty text becomes the id zero. Errors: `value_invalid` and `item_unknown`.
[[nodiscard]] Result<ListEdit> read_list_edit(const nlohmann::json& body);

}  // namespace hearth::renderer
