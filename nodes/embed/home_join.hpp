#pragma once

#include "messages/base/result.hpp"
#include "nodes/embed/event_queue.hpp"
#include "nodes/support/invitation.hpp"

#include <filesystem>
#include <optional>
#include <stop_token>
#include <string>

namespace hearth::embed {

struct JoinRequest {
  std::filesystem::path data;  ///< Of a standalone home that has its keys.
  std::string home_name;
  Invitation invitation;
  std::optional<std::string> new_account;  ///< Without it, the home pairs.
};

/// Brings a home into a cluster and an account, and leaves its folder as `hearth home --join` does.
/// It blocks, and returns soon after `stop`. The pairing code and the recovery key go to `events`.
/// The result is the HEARTH_EVENT_JOINED for the caller to queue.
[[nodiscard]] Result<Event> join_home(const JoinRequest& request, EventQueue& events,
                                      const std::stop_token& stop);

}  // namespace hearth::embed
