#pragma once

#include "messages/base/result.hpp"
#include "nodes/home/embed/event_queue.hpp"
#include "nodes/home/roles/home_join.hpp"

#include <stop_token>

namespace hearth::embed {

/// `cli::join_home`, with the pairing code and the recovery key as `events`. The result is the
/// HEARTH_EVENT_JOINED for the caller to queue.
[[nodiscard]] Result<Event> join_with_events(const cli::JoinRequest& request, EventQueue& events,
                                             const std::stop_token& stop);

}  // namespace hearth::embed
