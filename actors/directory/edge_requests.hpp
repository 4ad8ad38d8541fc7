#pragma once

#include "actors/directory/presence_table.hpp"
#include "actors/runtime/edge_sessions.hpp"
#include "messages/envelope/header.hpp"

namespace hearth::directory {

/// Answers an `IntroduceEdge`, a `LocateHome` or a `DescribeEdge`. They need no account and no
/// quorum. Errors: those that edge_messages.hpp names at each.
[[nodiscard]] Result<Envelope> answer_edge_request(const Delivered& request, const Header& header,
                                                   const seal::NodeList& nodes,
                                                   const PresenceTable& presence,
                                                   EdgeSessions& edges);

}  // namespace hearth::directory
