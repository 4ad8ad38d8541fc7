#pragma once

#include "actors/replication/member_plan.hpp"
#include "nodes/common/support/config/node_list_file.hpp"

#include <filesystem>
#include <vector>

namespace hearth::cli {

struct LocalDirectory;

/// ClusterPort is every socket and every wait of the commands that sign node lists. Tests override
/// it to run those commands against a cluster in their own process.
class ClusterPort {
 public:
  virtual ~ClusterPort() = default;

  /// A thorough `refresh_node_list`.
  [[nodiscard]] virtual SignedList refresh(SignedList known, const Cluster& cluster,
                                           const std::filesystem::path& folder) const;
  /// Whether a server answers at an address of `node`. Blocks for at most 2 s.
  [[nodiscard]] virtual bool answers(const seal::ListedNode& node) const;
  /// All groups as the directory in `data` sees them. Empty if it does not answer.
  [[nodiscard]] virtual std::vector<replication::ClusterSurvey> survey(
      const std::filesystem::path& data) const;
  /// Changes the voters of all groups through the directory in `data`. A goal that is reached
  /// already is a success. Errors: those of `change_members`.
  [[nodiscard]] virtual Result<void> reach(const std::filesystem::path& data,
                                           const replication::MemberGoal& goal) const;
  /// Hands `list` to the directories, and returns once one has it. Errors: `outcome_unknown`.
  [[nodiscard]] virtual Result<void> spread(const LocalDirectory& directory,
                                            const SignedList& list) const;
  /// Pauses before another attempt. Returns false at once if `deadline` has passed.
  [[nodiscard]] virtual bool wait_to_retry(Instant deadline) const;
};

/// The port to the servers that really run.
[[nodiscard]] const ClusterPort& real_cluster();

}  // namespace hearth::cli
