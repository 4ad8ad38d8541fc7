#pragma once

#include "actors/health/cluster_findings.hpp"
#include "messages/seal/node_list.hpp"

#include <vector>

namespace hearth::cli::doctor {

/// Calls every server of `list` as a client does. Returns a cause and a remedy for each that is
/// overloaded or late, and for each edge in trouble. It blocks for up to 4 s if one does not
/// answer.
[[nodiscard]] std::vector<health::Finding> troubled_servers(const seal::NodeList& list);

}  // namespace hearth::cli::doctor
