#pragma once

#include "actors/edge/edge_finder.hpp"
#include "actors/runtime/wiring.hpp"
#include "nodes/common/support/network/tunnel_routes.hpp"

#include <filesystem>
#include <memory>

namespace hearth::cli {

/// The actor by which a home or a gateway learns the edge for its tunnels, and keeps it beside
/// `cluster_file`.
[[nodiscard]] inline NodeActor edge_finder_actor(const NodeId& self,
                                                 const std::filesystem::path& cluster_file) {
  const auto keep = [folder = cluster_file.parent_path()](const edge::EdgeService& service) {
    remember_edge(folder, service);
  };
  return node_actor<edge::EdgeFinder>(std::make_shared<edge::EdgeFinder>(self), keep);
}

}  // namespace hearth::cli
