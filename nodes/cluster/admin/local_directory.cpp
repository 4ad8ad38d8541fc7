#include "nodes/cluster/admin/local_directory.hpp"

#include "actors/fleet/list_changes.hpp"
#include "nodes/cluster/admin/known_edges.hpp"
#include "nodes/cluster/admin/list_signing.hpp"
#include "nodes/cluster/admin/signing_record.hpp"
#include "nodes/common/process/node_list_keeper.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"

namespace hearth::cli {

SignedList LocalDirectory::newest_list() const {
  // A directory stores its list up to a second after it has taken it, so the servers are asked too.
  const auto served = is_of_server() ? load_node_list(folder / "node_list", cluster) : filed;
  return port->refresh(newest_node_list(served ? served.value() : filed, data, cluster), cluster,
                       folder);
}

Result<trust::ClusterFacts> LocalDirectory::facts() const {
  HEARTH_TRY_VALUE(self, load_identity(data / "identity"));
  trust::ClusterFacts found{newest_list(), trust::vouched_nodes(folder, filed), self.id,
                            is_of_server(), port->survey(data)};
  found.retired = trust::retired_nodes(folder);
  for (const auto& each : known_edges(data).edges) {
    if (each.renews_itself && !each.is_forgotten && can_keep_members()) {
      found.signers_of_members.push_back(each.issuer);
    }
  }
  return found;
}

bool LocalDirectory::can_keep_members() const {
  return is_in_use(data) && is_there(data / takes_tokens_file);
}

Result<void> LocalDirectory::publish(SignedList list, const std::optional<SignedList>& kept) const {
  const auto self = load_identity(data / "identity");
  if (self && kept && can_keep_members()) {
    list.bytes = fleet::keep_members(kept->bytes, kept->list, list.bytes, list.list, self.value());
  } else if (self && kept && is_of_server()) {
    list = trust::keep_amended_keys(*kept, std::move(list), self.value());
  }
  if (is_of_server()) {
    HEARTH_TRY(write_file(folder / "node_list", list.bytes, 0644));
  }
  return port->spread(*this, list);
}

}  // namespace hearth::cli
