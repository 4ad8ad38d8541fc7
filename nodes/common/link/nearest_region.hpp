#pragma once

#include "messages/base/types.hpp"
#include "messages/seal/node_list.hpp"

#include <stop_token>
#include <string>

namespace hearth {

/// The region whose directory or super-peer accepts a connection first: nearest by time, not by
/// map. One of each role and region is tried, all at once; `self` has an order of its own among
/// them, so that their load spreads. Nothing is said on these connections, and nothing is believed
/// of who accepts them: it only says whom to prefer.
///
/// Blocks for at most `patience`. Empty where nobody answers by then.
[[nodiscard]] std::string nearest_region(const seal::NodeList& nodes, const NodeId& self,
                                         Millis patience = Millis{1000},
                                         const std::stop_token& stop = {});

}  // namespace hearth
