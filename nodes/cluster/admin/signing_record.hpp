#pragma once
// A folder's record of the nodes that its operator has vouched for, by naming them in a command
// that signed. The folder's list cannot tell, because the network may have replaced it, and neither
// can a signature, because a command carries over what others have signed.

#include "nodes/cluster/admin/node_sets.hpp"

#include <filesystem>

namespace hearth::cli::trust {

inline constexpr const char* signing_record_file = "signed_nodes.toml";

[[nodiscard]] bool is_server_folder(const std::filesystem::path& folder);

/// Without a record, the nodes of `filed` count, unless that is the list of a `hearth serve`. Such
/// a server always vouches for its own two nodes. A damaged record vouches for nothing.
[[nodiscard]] Nodes vouched_nodes(const std::filesystem::path& folder, const SignedList& filed);

/// Records those of `listed` that `vouched` or `named` has. Errors: those of writing.
[[nodiscard]] Result<void> record_nodes(const std::filesystem::path& folder, const Nodes& listed,
                                        const Nodes& vouched, const Nodes& named = {});

/// The last nodes that commands in `folder` have set out to remove. The list forgets a node's
/// address before the change is over, and a repeated command must still know whom its name means.
[[nodiscard]] Nodes retired_nodes(const std::filesystem::path& folder);

/// Adds to `retired_nodes`. Errors: those of writing.
[[nodiscard]] Result<void> record_retired(const std::filesystem::path& folder,
                                          const Nodes& leaving);

}  // namespace hearth::cli::trust
