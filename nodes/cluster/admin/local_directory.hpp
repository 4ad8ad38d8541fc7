#pragma once

#include "nodes/cluster/admin/change_plan.hpp"
#include "nodes/cluster/admin/cluster_port.hpp"

#include <filesystem>
#include <optional>

namespace hearth::cli {

/// LocalDirectory is the directory of this machine through which a command changes the cluster. It
/// belongs to a `hearth serve` or runs by itself, and its cluster files may be read-only.
struct LocalDirectory {
  std::filesystem::path folder;  ///< That of `hearth serve`, or else the directory's data folder.
  std::filesystem::path data;    ///< The directory's data folder.
  Cluster cluster;
  SignedList filed;  ///< The list in the file that the directory is configured with.
  const ClusterPort* port = &real_cluster();

  [[nodiscard]] bool is_of_server() const { return folder != data; }

  /// Asks the servers, which takes up to 2 s.
  [[nodiscard]] SignedList newest_list() const;
  /// Also surveys the groups. Errors: those of `load_identity`.
  [[nodiscard]] Result<trust::ClusterFacts> facts() const;

  /// Whether the directory accepts join tokens, so that it can keep members in a new list.
  [[nodiscard]] bool can_keep_members() const;

  /// Puts the root's `list` in force, and returns once a server has it. If `kept` is given, what
  /// its amendments have listed stays, as an amendment. Errors: `outcome_unknown`, those of files.
  [[nodiscard]] Result<void> publish(SignedList list, const std::optional<SignedList>& kept) const;
};

}  // namespace hearth::cli
