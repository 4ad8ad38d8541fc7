#include "sim/run/recovery_operator.hpp"

#include "actors/replication/group_export.hpp"
#include "actors/replication/group_rows.hpp"
#include "actors/replication/group_store.hpp"
#include "actors/replication/quorum_recovery.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace hearth::sim {

namespace {

/// Shorter than any command takes, so that the ledger sees a group before anybody changes it.
constexpr Millis group_poll_period{2};
/// By then the new history has grown beside the one that was lost.
constexpr Millis old_folder_returns_after{10'000};
/// The operator then follows the refusal's advice.
constexpr Millis old_folder_runs_for{15'000};

bool is_directory_node(const std::unique_ptr<SimNode>& node) {
  return node->spec().role == drill::Role::directory;
}

Result<replication::GroupRemains> read_remains(const storage::EventLog& log, GroupId group) {
  replication::ReplicatedReader reader(group, log);
  auto found = replication::GroupStore(group, log, reader).recover();
  if (!found || !found.value()) {
    return found ? Error{ErrorCode::not_found, "it has no replica of a group"} : found.error();
  }
  return replication::remains_of(group, std::move(*found.value()));
}

}  // namespace

void RecoveryOperator::export_every(Millis period) {
  for (const auto& node : world_.nodes()) {
    if (!is_directory_node(node) || !node->up()) {
      continue;
    }
    auto& last = record_.scene().last_export;
    if (record_.scene().export_outages > 0) {
      last = last.value_or(health::LastExport{node->clock().now()});
      last->failure = "the store does not take it";
      break;
    }
    if (export_from(*node->log())) {
      last = {node->clock().now(), true};
      record_.count("exports");
      break;
    }
  }
  world_.engine().befall(period, [this, period] {
    if (!world_.has_lost_history()) {
      export_every(period);
    }
  });
}

Result<void> RecoveryOperator::export_from(const storage::EventLog& log) {
  auto exported = exported_;
  exported.resize(world_.groups());
  std::vector<StoredPiece> file;
  for (std::uint32_t number = 0; number < world_.groups(); ++number) {
    HEARTH_TRY_VALUE(wanted, replication::plan_export(log, GroupId{number}, exported[number]));
    const auto keep = [&](const replication::ExportPiece& piece) {
      file.push_back({wanted, piece});
      return Result<void>();
    };
    HEARTH_TRY(replication::export_group(log, GroupId{number}, wanted, keep));
    exported[number] = wanted.last;
  }
  std::move(file.begin(), file.end(), std::back_inserter(store_));
  exported_ = std::move(exported);
  ledger_.secure(log);
  return {};
}

void RecoveryOperator::restore(bool readmits) {
  const auto first = std::find_if(world_.nodes().begin(), world_.nodes().end(), is_directory_node);
  auto& node = **first;  // a run without directories never reaches its steady state
  left_behind_ = readmits ? find_old_folder(node) : nullptr;
  world_.replace_directories(nullptr, left_behind_);
  const auto log = exported_.empty() ? Error{ErrorCode::not_found, "the store has no export"}
                                     : node.disk().boot();
  if (!log) {
    return give_up(node, log.error());
  }
  auto restoring = std::make_shared<Restoring>(Restoring{&node, log.value(), {}});
  restoring->groups.reserve(world_.groups());
  for (std::uint32_t number = 0; number < world_.groups(); ++number) {
    restoring->groups.emplace_back(GroupId{number}, *log.value());
  }
  restore_next(restoring);
}

void RecoveryOperator::restore_next(const std::shared_ptr<Restoring>& restoring) {
  auto& node = *restoring->node;
  while (restoring->next < store_.size()) {
    const auto& [of, piece] = store_[restoring->next++];
    auto append = restoring->groups[static_cast<std::size_t>(piece.group)].add(of, piece);
    if (!append) {
      return give_up(node, append.error());
    }
    if (append.value()) {
      return write(node, *restoring->log, {std::move(*append.value())},
                   [this, restoring] { restore_next(restoring); });
    }
  }
  std::vector<storage::Append> appends;
  std::vector<replication::Index> last;
  for (std::uint32_t number = 0; number < world_.groups(); ++number) {
    appends.push_back(replication::restored_group(GroupId{number}, exported_[number], node.id()));
    last.push_back(exported_[number].index);
  }
  write(node, *restoring->log, std::move(appends), [this, &node, last] { start(node, last); });
}

void RecoveryOperator::recover(SimNode& survivor, bool readmits) {
  left_behind_ = readmits ? find_old_folder(survivor) : nullptr;
  world_.replace_directories(&survivor, left_behind_);
  const auto log = survivor.disk().boot();
  if (!log) {
    return give_up(survivor, log.error());
  }
  std::vector<storage::Append> appends;
  std::vector<replication::Index> last;
  for (std::uint32_t number = 0; number < world_.groups(); ++number) {
    const auto remains = read_remains(*log.value(), GroupId{number});
    if (!remains) {
      return give_up(survivor, remains.error());
    }
    const auto recovery = replication::recovery_of(remains.value(), survivor.id());
    if (!recovery) {
      return give_up(survivor, recovery.error());
    }
    if (recovery.value()) {
      appends.push_back(replication::append_of(GroupId{number}, *recovery.value()));
    }
    last.push_back(remains.value().last.index);
  }
  ledger_.secure(*log.value());
  if (appends.empty()) {
    return start(survivor, last);
  }
  write(survivor, *log.value(), std::move(appends),
        [this, &survivor, last] { start(survivor, last); });
}

void RecoveryOperator::write(SimNode& node, storage::EventLog& log,
                             std::vector<storage::Append> appends, std::function<void()> then) {
  const auto go_on = [this, &node, lives = node.lives(),
                      then = std::move(then)](const Result<void>& written) {
    if (node.lives() != lives) {
      give_up(node, {ErrorCode::in_use, "it was started meanwhile"});
    } else {
      written ? then() : give_up(node, written.error());
    }
  };
  log.commit({log.last_batch() + 1, std::move(appends)}, [this, go_on](const Result<void>& done) {
    world_.engine().befall(Millis{0}, [go_on, done] { go_on(done); });
  });
}

void RecoveryOperator::start(SimNode& voter, const std::vector<replication::Index>& last) {
  world_.rebuild_directories(voter);
  for (std::uint32_t number = 0; number < world_.groups(); ++number) {
    await_group(voter, GroupId{number}, last[number]);
  }
  if (auto* old = std::exchange(left_behind_, nullptr)) {
    world_.engine().befall(old_folder_returns_after,
                           [this, old, &voter] { readmit_old_folder(*old, voter); });
  }
}

SimNode* RecoveryOperator::find_old_folder(const SimNode& voter) {
  for (auto* node : world_.nodes(drill::Role::directory)) {
    if (node == &voter) {
      continue;
    }
    node->crash();
    const auto log = node->disk().boot();
    const bool has_log = log && replication::highest_term(*log.value(), world_.groups()) > 0;
    node->disk().crash();
    if (has_log) {
      return node;
    }
  }
  return nullptr;
}

void RecoveryOperator::readmit_old_folder(SimNode& old, const SimNode& voter) {
  const auto remains = [this, &old] {
    std::vector<replication::SnapshotId> last;
    for (std::uint32_t number = 0; old.up() && number < world_.groups(); ++number) {
      const auto found = read_remains(*old.log(), GroupId{number});
      last.push_back(found ? found.value().last : replication::SnapshotId{});
    }
    return last;
  };
  world_.readmit(old, false);
  record_.count("old folders admitted");
  world_.engine().befall(old_folder_runs_for, [this, &old, &voter, remains, before = remains()] {
    for (std::uint32_t number = 0; number < world_.groups(); ++number) {
      const auto group = voter.describe(GroupId{number});
      if (group && group->members.find(old.id()) != nullptr) {
        return record_.violate("P1", old.name(), "is a member with a log that was given up");
      }
    }
    if (old.up() && remains() != before) {
      return record_.violate("P1", old.name(), "has changed the only copy of what was lost");
    }
    old.crash();
    world_.readmit(old, true);
  });
}

void RecoveryOperator::await_group(SimNode& voter, GroupId group, replication::Index last) {
  if (voter.up()) {
    const auto applied = replication::read_applied(*voter.log(), group);
    if (applied && applied.value() && applied.value()->index >= last) {
      return ledger_.recovered(group, *voter.log());
    }
  }
  world_.engine().befall(group_poll_period,
                         [this, &voter, group, last] { await_group(voter, group, last); });
}

void RecoveryOperator::give_up(const SimNode& node, const Error& why) {
  record_.violate("P1", node.name(), "cannot be recovered: " + why.detail);
}

}  // namespace hearth::sim
