#pragma once

#include "actors/health/cluster_findings.hpp"
#include "messages/seal/node_list.hpp"

#include <vector>

namespace hearth::cli::doctor {

/// Calls every server of `list` as a client does. Returns a cause and a remedy for each that is
/// overloaded or late, and for each edge in trouble. It blocks for up to 4 s if one does not
/// answer.
[[nodiscard]] std::vector<health::Finding> troubled_servers(const seal::NodeList& list);

/// Whether a super-peer of `list` other than `own` answers within 4 s, and is neither drained nor
/// full. It asks them and not a directory, which hears of a drain a second or two later.
[[nodiscard]] bool does_another_take_homes(seal::NodeList list, const NodeId& own);

}  // namespace hearth::cli::doctor
