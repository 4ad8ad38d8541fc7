#include "sim/promises/group_copy.hpp"

#include "actors/replication/group_rows.hpp"

namespace hearth::sim {

std::unique_ptr<replication::ReplicatedReader> copy_in(const storage::EventLog& log,
                                                       GroupId group) {
  const auto row = log.row(replication::log_stream(group), replication::base_key);
  if (!row || !row.value()) {
    return nullptr;
  }
  const auto base = replication::decode_base(*row.value());
  if (!base) {
    return nullptr;
  }
  auto copy = std::make_unique<replication::ReplicatedReader>(group, log);
  copy->show(base.value().generation);
  return copy;
}

std::unique_ptr<replication::ReplicatedReader> newest_copy(World& world, GroupId group) {
  std::unique_ptr<replication::ReplicatedReader> newest;
  replication::Index index = 0;
  for (const auto* node : world.nodes(drill::Role::directory)) {
    if (!node->up()) {
      continue;
    }
    const auto& log = *node->log();
    const auto applied = replication::read_applied(log, group);
    if (!applied || !applied.value() || applied.value()->index <= index) {
      continue;
    }
    if (auto copy = copy_in(log, group)) {
      index = applied.value()->index;
      newest = std::move(copy);
    }
  }
  return newest;
}

}  // namespace hearth::sim
