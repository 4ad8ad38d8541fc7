#pragma once
// The rows of closed accounts, at the directory that leads their group: they go some at a time,
// because an account may have tens of thousands. What stays is the account's state, which has no
// name, the event that closed it, and the ids that lead there: so devices that come late hear of
// it. docs/dev/decisions/0017-closing-an-account-erases-it.md.
//
// Used by the group's machine alone.

#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"
#include "storage/event_log.hpp"

#include <cstddef>
#include <map>
#include <string>
#include <vector>

namespace hearth::directory {

/// Rows of a group whose keys begin alike.
struct RowRange {
  storage::StreamId stream{};
  std::string prefix;
};

/// All that is erased with `account`: the one list of it. Whoever keeps more of accounts adds its
/// rows here.
[[nodiscard]] std::vector<RowRange> erased_with(const AccountId& account);

class ErasureBook {
 public:
  /// At one look, over all accounts.
  static constexpr std::size_t rows_at_once_max = 2000;

  /// Begins with what the log has, which outlives the book. Errors: `log_corrupt`, `disk_failed`.
  [[nodiscard]] Result<void> reset(const storage::LogReader& log);

  /// `account` is closed by the record `written` of the accounts' stream. Says so in `rows`.
  void begin(const AccountId& account, storage::Sequence written, std::vector<storage::Row>& rows);

  /// Erases some more. What cannot be read now is left for the next time.
  void go_on(std::vector<storage::Append>& appends);

  [[nodiscard]] bool is_idle() const { return closed_.empty(); }

 private:
  /// What one look erases.
  struct Erased {
    std::map<storage::StreamId, std::vector<storage::Row>> rows;
    std::size_t count = 0;

    void add(storage::StreamId stream, std::string key);
  };

  [[nodiscard]] bool erase_some(const AccountId& account, Erased& erased) const;

  const storage::LogReader* log_ = nullptr;
  std::map<AccountId, storage::Sequence> closed_;  ///< That rows are left of: by which record.
};

}  // namespace hearth::directory
