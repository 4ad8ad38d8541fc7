#pragma once

#include "sim/drill/outcome.hpp"
#include "sim/run/record.hpp"
#include "sim/world/world.hpp"
#include "storage/event_log.hpp"

#include <cstdint>
#include <set>
#include <vector>

namespace hearth::sim {

/// LossLedger says which acknowledged changes of accounts a recovery has lost. It compares what
/// managers were told with the rows on the directories' disks.
///
/// Call `secure` for each log that the recovery starts from, `recovered` for each group once the
/// new voter has applied it, and `finish` at the end of the run.
class LossLedger {
 public:
  /// Both outlive the ledger.
  LossLedger(World& world, Record& record) : world_(world), record_(record) {}

  /// The changes that `log` has applied must survive: to lose one breaks P1.
  void secure(const storage::EventLog& log);
  /// Notes the changes of `group` that `log` lacks. Homes may still hand some of them back.
  void recovered(GroupId group, const storage::EventLog& log);
  /// Returns the changes that are lost for good, in the order in which they were asked for.
  [[nodiscard]] std::vector<drill::LostEvent> finish();

 private:
  using Change = AccountRecord::Acknowledged;
  struct Comparison {
    std::vector<Change> kept;
    std::vector<Change> missing;
  };

  /// Sorts the acknowledged changes of `group` by whether `rows` have them.
  [[nodiscard]] Comparison compare(GroupId group, const storage::LogReader& rows) const;
  [[nodiscard]] drill::LostEvent describe(const Change& change) const;
  void report_unexcused(const Change& change);

  World& world_;
  Record& record_;
  // By the id of the command.
  std::set<std::uint64_t> secured_;
  std::set<std::uint64_t> missing_;
};

}  // namespace hearth::sim
