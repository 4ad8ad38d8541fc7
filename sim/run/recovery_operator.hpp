#pragma once

#include "actors/replication/export_pieces.hpp"
#include "actors/replication/group_restore.hpp"
#include "sim/run/loss_ledger.hpp"

#include <cstddef>
#include <functional>
#include <memory>
#include <vector>

namespace hearth::sim {

/// RecoveryOperator does what `hearth cluster export`, `restore` and `recover` do, with their code
/// from actors/replication, on simulated disks. The store of exports is memory.
///
/// Call it between two messages only.
class RecoveryOperator {
 public:
  /// Both outlive the operator.
  RecoveryOperator(World& world, Record& record)
      : world_(world), record_(record), ledger_(world, record) {}

  /// Exports now and after every `period`, from the first directory that runs and can.
  void export_every(Millis period);
  /// Replaces all directories, and restores the first from the exports. That takes a while.
  /// `readmits` is the drill's key `readmit`.
  void restore(bool readmits = false);
  /// Replaces all other directories, and makes `survivor` the only voter. That takes a while.
  void recover(SimNode& survivor, bool readmits = false);

  /// Call it once, at the end of the run.
  [[nodiscard]] std::vector<drill::LostEvent> lost() { return ledger_.finish(); }

 private:
  struct StoredPiece {
    replication::ExportedGroup of;
    replication::ExportPiece piece;
  };
  /// A restore that is under way.
  struct Restoring {
    SimNode* node = nullptr;
    storage::EventLog* log = nullptr;
    std::vector<replication::GroupRestore> groups;
    std::size_t next = 0;  ///< Index in `store_`.
  };

  [[nodiscard]] Result<void> export_from(const storage::EventLog& log);
  void restore_next(const std::shared_ptr<Restoring>& restoring);
  /// Calls `then` once `appends` are durable in `log`, which is that of the stopped `node`.
  void write(SimNode& node, storage::EventLog& log, std::vector<storage::Append> appends,
             std::function<void()> then);
  /// Starts the directories. `last` has the index that `voter` has to reach in each group.
  void start(SimNode& voter, const std::vector<replication::Index>& last);
  void await_group(SimNode& voter, GroupId group, replication::Index last);
  /// Stops the directories but `voter`, and returns one that still has a log, or null.
  [[nodiscard]] SimNode* find_old_folder(const SimNode& voter);
  void readmit_old_folder(SimNode& old, const SimNode& voter);
  void give_up(const SimNode& node, const Error& why);

  World& world_;
  Record& record_;
  LossLedger ledger_;
  SimNode* left_behind_ = nullptr;  ///< It returns after the next `start`.
  std::vector<StoredPiece> store_;
  std::vector<replication::SnapshotId> exported_;  ///< By group. Empty before the first export.
};

}  // namespace hearth::sim
