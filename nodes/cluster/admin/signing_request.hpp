#pragma once
// The file that carries a change to a root key on an offline machine, and its signatures back.
// Source: docs/dev/formats/node_list.md.

#include "nodes/cluster/admin/node_sets.hpp"

#include <filesystem>
#include <optional>
#include <vector>

namespace hearth::cli::trust {

struct SigningRequest {
  SignedList base;                     ///< The cluster's newest list when the change was planned.
  Nodes wanted;                        ///< Nothing proves them, so the signer must show them.
  std::vector<SignedList> lists = {};  ///< What the offline machine has signed, in order.
};

/// Nothing for a file that is no request, such as a nodes.toml.
/// Errors: those of `read_nodes_file`; `identity_unknown` if a list is not one of `cluster`.
[[nodiscard]] Result<std::optional<SigningRequest>> read_signing_request(
    const std::filesystem::path& path, const Cluster& cluster);

[[nodiscard]] Result<void> write_signing_request(const std::filesystem::path& path,
                                                 const SigningRequest& request);

}  // namespace hearth::cli::trust
