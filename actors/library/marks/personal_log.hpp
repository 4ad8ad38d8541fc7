#pragma once

#include "actors/library/marks/personal_data.hpp"
#include "messages/base/result.hpp"
#include "storage/event_log.hpp"

#include <cstddef>
#include <functional>
#include <map>
#include <vector>

namespace hearth::home {

/// PersonalLog keeps the `PersonalData` of every account in the stream "personal". The home's owner
/// has account id zero, so their data carries over when a standalone home joins a cluster.
///
/// The data in memory is always the stored snapshot, plus the stored records after it, plus the
/// records that wait for `take_append`. Call `recover` once. Then call `add` for each event, and
/// `take_append` before the step ends. Store every append that has records or rows, in order,
/// because `stamp` already covers it.
class PersonalLog {
 public:
  static constexpr storage::StreamId stream{3};

  /// Rewrites a record of an earlier release before it is applied, and returns whether it did.
  using Migration = std::function<bool(PersonalChanged&)>;

  [[nodiscard]] Result<void> recover(const storage::LogReader& log, const Migration& migrate = {});
  [[nodiscard]] const PersonalData& of(const AccountId& account) const;
  [[nodiscard]] const std::map<AccountId, PersonalData>& accounts() const { return accounts_; }
  /// Applies `event` in memory without validating it, and queues it for `take_append`.
  void add(const PersonalChanged& event);
  /// Returns the append that persists all changes since the last call, together with `rows`.
  [[nodiscard]] storage::Append take_append(std::vector<storage::Row> rows = {});

  /// A running hash of all appends. A saved index is valid only while its stamp equals this one.
  [[nodiscard]] std::uint64_t stamp() const { return stamp_; }
  /// Reads the running hash of all appends from a stored log, without replaying its records.
  [[nodiscard]] static Result<std::uint64_t> stamp_in(const storage::LogReader& log);

 private:
  void add_snapshot(storage::Append& append);

  std::map<AccountId, PersonalData> accounts_;
  std::vector<Bytes> unwritten_;
  storage::Sequence sequence_ = 0;
  storage::Sequence snapshot_at_ = 0;
  std::uint64_t stamp_ = 0;
  std::size_t bytes_since_snapshot_ = 0;
  bool holds_migrated_ = false;  ///< A `Migration` rewrote a record, so a snapshot is due.
  bool holds_erased_ = false;    ///< An account was erased, so snapshot and trim the whole log.
};

}  // namespace hearth::home
