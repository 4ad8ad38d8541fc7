#pragma once
// The way that a browser takes, tried from this machine at every address of a name.

#include "messages/seal/node_list.hpp"
#include "nodes/cli/doctor/verdict.hpp"
#include "nodes/common/client/api_client.hpp"

#include <optional>
#include <string>
#include <vector>

namespace hearth::cli::doctor {

// Both return `warning` if an address fails, and `skipped` if this machine finds no address, which
// may be the fault of its own name server, or if its router does not lead back to it. They block
// for a few seconds.

/// Whether each address of the homes' names has a ready edge. Nothing if the directories of `list`
/// know of no edge. A remedy for the short addresses can come with `ok`. If `cluster` is given, as
/// `founding_name` has it, an edge that names another one is a `warning`.
[[nodiscard]] std::optional<Verdict> path_to_edges(const seal::NodeList& list,
                                                   const std::string& cluster = {});

/// Whether the zone of `domain` says that its answers depend on who asks.
[[nodiscard]] bool has_geographic_dns(const std::string& domain);

/// For a service with several edges, which all answer: a cause and a remedy if DNS or the site's
/// certificate makes it depend on one of them.
[[nodiscard]] std::vector<std::string> single_edge_warnings(const seal::NodeList& list);

/// Whether each address leads to the home whose answer to `GET /https` is `status`. Nothing unless
/// that home is ready for browsers through an edge. `data` is its folder, or empty.
[[nodiscard]] std::optional<Verdict> path_to_home(const Json& status, const std::string& data);

/// Calls the home at `url` through each address of its name, as a phone would. `data` is a folder
/// that has the cluster's node list.
[[nodiscard]] Verdict path_to_url(const std::string& url, const std::string& data);

}  // namespace hearth::cli::doctor
