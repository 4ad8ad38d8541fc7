#pragma once
// Adding and removing a `hearth serve`: the node list and the Raft membership in one step. Both
// operations can be repeated after an interruption.

#include "nodes/cluster/admin/known_edges.hpp"
#include "nodes/cluster/admin/server_folder.hpp"

#include <functional>
#include <string>

namespace hearth::cli {

struct ServerChange {
  std::string root;  ///< File of a root key. Empty: one in the server's folder.
  WallTime now;
  std::function<void(const std::string&)> progress;
  EdgeChoice edges = {};  ///< Of those that a retired server has permitted.
};

/// Lists `server`, waits up to a minute for it to start, and makes it a voter.
/// Errors: `already_exists` (another server has its address), those of `change_members`.
[[nodiscard]] Result<void> admit_server(ServerFolder& folder, const ServerEntry& server,
                                        const ServerChange& change);

/// Takes the server at `address` out of the Raft groups, and strikes it from the list. The address
/// may also be that of a super-peer that belongs to no server.
/// Errors: `not_found`, `value_invalid` (it is the folder's own), those of `change_members` and
/// `sign_edges`.
[[nodiscard]] Result<void> retire_server(ServerFolder& folder, const seal::Endpoint& address,
                                         const ServerChange& change);

}  // namespace hearth::cli
