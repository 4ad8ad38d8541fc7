#pragma once
// What the routes of an output say about it. Each caller is told what their own scope allows.

#include "nodes/common/http/exchange.hpp"
#include "nodes/home/auth/capability.hpp"
#include "nodes/home/renderer/player.hpp"

#include <functional>
#include <nlohmann/json_fwd.hpp>

namespace hearth::renderer {

/// Caller is one request to an output's routes.
struct Caller {
  Listener listener;
  /// Signs the media URLs of the local token. Null for a login, whose URLs hold its id.
  const gateway::Capabilities* capabilities = nullptr;
  http::ExchangePtr exchange = {};

  /// Returns a function that describes an item of `home` with URLs that the caller can use.
  [[nodiscard]] std::function<nlohmann::ordered_json(const home::Item&)> describer(
      const NodeId& home) const;
  /// Answers with a problem, which names no title unless the caller sees the whole library.
  void refuse(Error why) const;
  /// Runs `handler` as `http::serve` does, and refuses with its error.
  void serve(Task<> handler) const;
  /// Answers with the playback as it is now. A failed `outcome` is answered as a problem, which
  /// carries the playback if the output has gone.
  void answer(Player& player, const Result<void>& outcome = {}) const;
};

[[nodiscard]] nlohmann::ordered_json renderer_json(const Renderer& shown);
[[nodiscard]] const char* state_name(const Player& player);
/// Adds the sound and subtitle tracks of `item`, and which of them `offer` has.
void add_track_names(nlohmann::ordered_json& json, const home::Item& item,
                     const dlna::Offer& offer);

}  // namespace hearth::renderer
