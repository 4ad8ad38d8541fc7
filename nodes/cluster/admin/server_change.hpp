#pragma once
// Carries out the change that an operator has named: it signs, publishes, changes the voters and
// keeps the edges. After an interruption, the same command does what is left.

#include "nodes/cluster/admin/known_edges.hpp"
#include "nodes/cluster/admin/local_directory.hpp"

#include <functional>
#include <string>

namespace hearth::cli {

struct ServerChange {
  trust::NamedChange named;
  std::string root = {};     ///< File of a root key. Empty: one in the folder.
  std::string offline = {};  ///< File of a signing request, which stands in for the key.
  EdgeChoice edges = {};     ///< Of those that a leaving node has permitted.
  bool is_dry_run = false;
  /// Called once the plan is shown, if it removes a node or keeps one that was signed elsewhere.
  std::function<bool()> confirm = [] { return true; };
};

/// Shows the plan and its progress on stderr. Returns the nodes that are listed in the end.
/// Errors: those of `plan_change`, `change_members` and `sign_edges`; `change_under_way` when the
/// request awaits its signature, or somebody else has changed the list meanwhile.
[[nodiscard]] Result<trust::Nodes> change_servers(const LocalDirectory& directory,
                                                  const ServerChange& change);

}  // namespace hearth::cli
