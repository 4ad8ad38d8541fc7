#pragma once

#include "nodes/home/jellyfin/call.hpp"

namespace hearth::jellyfin {

/// What a request must show before its route runs.
enum class Needs : std::uint8_t {
  token,    ///< The route gets `Call::app`.
  item_id,  ///< It gets `Call::app` and `Call::item`, and may only send that item's bytes.
  nothing,
};

using Handler = std::function<Task<Answer>(Call&)>;

struct Route {
  /// Such as "GET Videos/{id}/stream.{format}". A name in braces becomes a parameter, and takes the
  /// rest of its segment. `{id}` matches only an id. The first route that matches is taken.
  std::string_view pattern;
  Handler run;
  Needs needs = Needs::token;
};

using Routes = std::vector<Route>;

[[nodiscard]] Routes system_routes();
[[nodiscard]] Routes library_routes();
[[nodiscard]] Routes media_routes();
[[nodiscard]] Routes progress_routes();
[[nodiscard]] Routes playlist_routes();
[[nodiscard]] Routes settings_routes();

/// Describes the person of `call.app`, with their languages.
Task<Json> describe_user(const Call& call);

}  // namespace hearth::jellyfin
