#pragma once
// What `hearth cluster check` says about servers, by the hosts that their operator knows.

#include "actors/health/service_findings.hpp"
#include "messages/seal/node_list.hpp"

#include <string>

namespace hearth::cli {

[[nodiscard]] health::ServiceFindings service_findings(const directory::ServiceState& state);

/// The host of `node`. It has the first port of its server if another server shares the host.
[[nodiscard]] std::string host_of(const seal::ListedNode& node, const seal::NodeList& list);

/// A region that `hearth serve` made up tells the operator nothing, so its host stands in for it.
[[nodiscard]] std::string region_shown(const std::string& region, const seal::NodeList& list);

/// `text` with the host in every label "REGION (ID)" of a listed node. The host replaces a region
/// that `hearth serve` made up, and follows one that the operator chose unless it is 127.0.0.1.
[[nodiscard]] std::string with_hosts(std::string text, const seal::NodeList& list);

}  // namespace hearth::cli
