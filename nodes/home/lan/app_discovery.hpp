#pragma once

#include "nodes/common/http/event_loop.hpp"

#include <functional>
#include <memory>
#include <string>

namespace hearth::lan {

/// Returns the origin at which a peer with this address is served, or nothing for a stranger.
using OriginFor = std::function<std::string(const std::string& peer)>;

/// Answers the broadcast by which Jellyfin apps look for servers, until the handle is dropped.
/// Use it on the loop's thread, or while the loop does not run.
[[nodiscard]] std::shared_ptr<void> answer_app_discovery(http::EventLoop& loop,
                                                         std::string server_id,
                                                         OriginFor origin_for,
                                                         std::function<void()> on_port_taken);

}  // namespace hearth::lan
