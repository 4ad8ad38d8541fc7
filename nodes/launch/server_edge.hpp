#pragma once

#include "messages/base/result.hpp"
#include "messages/edge/home_name.hpp"
#include "messages/seal/node_list.hpp"
#include "nodes/launch/serve.hpp"

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace hearth::cli {

/// ServerEdge is the edge that `hearth serve --domain` runs. Call `choose`, then `prepare` with the
/// server's folder locked, then `remember` when the server runs.
struct ServerEdge {
  edge::EdgeService service;             ///< Its domain is empty if the server has no edge.
  std::optional<seal::Endpoint> listen;  ///< Nothing: every address, at the public port.

  /// What the server's folder remembers, with `flags` above it. It changes nothing.
  /// Errors: `value_invalid`, and those of reading.
  [[nodiscard]] static Result<ServerEdge> choose(const ServeFlags& flags);

  [[nodiscard]] bool is_on() const { return !service.domain.empty(); }
  [[nodiscard]] seal::Endpoint bound() const;

  /// Errors: those of `listen_on`, with a remedy.
  [[nodiscard]] Result<void> check_port() const;

  /// Makes the edge's folder below `server`, and a permit by the server's directory.
  [[nodiscard]] Result<void> prepare(const std::filesystem::path& server) const;

  /// Writes edge.toml in `server`. Without an edge it removes that file and the edge's folder.
  [[nodiscard]] Result<void> remember(const std::filesystem::path& server) const;

  /// What the operator has to set up, given the public `hosts` of all servers.
  [[nodiscard]] std::string instructions(const std::vector<std::string>& hosts) const;
};

}  // namespace hearth::cli
