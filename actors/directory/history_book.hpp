#pragma once

#include "messages/base/result.hpp"
#include "messages/directory/history_messages.hpp"
#include "storage/event_log.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::directory {

/// HistoryBook writes the operators' changes into a group's log, at the directory that leads it. A
/// change to an account is recorded in the same entry that makes it. Its reason may name the
/// subscriber, so that stands only in a second row, which is erased with the account.
///
/// Call `reset` when the directory begins to lead. Anybody may use the static readers. Errors of
/// all functions: `log_corrupt`, `disk_failed`.
class HistoryBook {
 public:
  /// Changes to the service have a stream of their own in the map's group, so that a script which
  /// sets quotas does not push them out.
  static constexpr storage::StreamId of_accounts{11};
  static constexpr storage::StreamId of_service{12};
  /// The newest entries that each stream keeps.
  static constexpr storage::Sequence kept = 10'000;

  /// `log` outlives the book.
  [[nodiscard]] Result<void> reset(const storage::LogReader& log);

  /// Adds `change` to `appends`, and drops the oldest entry of a full stream. The change gets a
  /// row of its account only if `is_account_open`. Otherwise its reason is kept for good.
  [[nodiscard]] Result<void> write(OperatorChange change, bool is_account_open,
                                   std::vector<storage::Append>& appends);

  /// The entry `number` of `stream`, with its reason unless that was erased.
  [[nodiscard]] static Result<std::optional<OperatorChange>> read(const storage::LogReader& rows,
                                                                  storage::StreamId stream,
                                                                  storage::Sequence number);
  /// The newest `count` changes to `account`, oldest first.
  [[nodiscard]] static Result<std::vector<OperatorChange>> read_newest(
      const storage::LogReader& rows, const AccountId& account, std::size_t count);

 private:
  const storage::LogReader* log_ = nullptr;
  storage::Sequence last_of_accounts_ = 0;  ///< Committed or not.
  storage::Sequence last_of_service_ = 0;
};

/// `reason` with `*` wherever it has `name` as whole words, in any case. It is never longer.
[[nodiscard]] std::string without_name(std::string reason, std::string_view name);

}  // namespace hearth::directory
