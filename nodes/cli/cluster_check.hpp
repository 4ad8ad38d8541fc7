#pragma once

#include "actors/health/cluster_findings.hpp"
#include "nodes/cluster/admin/cluster_client.hpp"

#include <string>
#include <vector>

namespace hearth::cli {

/// ClusterCheck is what `hearth cluster check` and the cluster's page find besides the health of
/// the groups. It is gathered in a quick part and a slow one, so that the page can repeat the quick
/// one more often.
struct ClusterCheck {
  std::vector<health::Finding> problems;
  std::vector<std::string> warnings;  ///< These leave a cluster healthy.
  seal::NodeList nodes;  ///< For `with_hosts`. Only `probe` fetches it, and it may fail to.

  /// What the directory says, and the warnings of its machine. Errors: those of
  /// `ClusterClient::problems`.
  [[nodiscard]] static Result<ClusterCheck> ask_directory(const ClusterClient& client);

  /// Calls every server as a client does, and inspects this machine. It blocks for some seconds.
  /// The ports of super-peers are tried only if the directory `is_content`, because it has already
  /// named one that is stopped.
  [[nodiscard]] static ClusterCheck probe(const ClusterClient& client, bool is_content);

  /// Appends what `probe` has found.
  void add(const ClusterCheck& probed);
};

}  // namespace hearth::cli
