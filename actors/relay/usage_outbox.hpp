#pragma once
// What accounts owe for streams through this super-peer, until their groups have counted it. Bytes
// add up in one bill for an account and month. A bill is written before it is told, told every half
// minute while there is something new in it, and forgotten when all of it is counted: whatever is
// lost on the way or told again, each byte counts once.
//
// Counting costs the group a replicated write. A small bill that still grows is therefore told only
// to hear of a used-up quota or a closed account, and is counted when it has waited for `wait_max`.
//
// Decides what to write and what to tell; its machine does both.

#include "messages/base/error.hpp"
#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "messages/directory/usage_messages.hpp"
#include "storage/event_log.hpp"

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace hearth::relay {

class UsageOutbox {
 public:
  static constexpr Millis told_every{30'000};
  static constexpr Millis told_every_in_haste{5'000};  ///< Also where one was not taken.
  /// From the first report that lets a bill wait. With a round before and one after: 15 minutes.
  static constexpr Millis wait_max{840'000};
  static constexpr std::size_t under_way_max = 64;

  /// Full with so many bills; those of streams that run already come on top.
  explicit UsageOutbox(std::size_t bills_max) : bills_max_(bills_max) {}

  /// Begins with the bills that `stream` of `log` has. Errors: as `LogReader::rows`.
  [[nodiscard]] Result<void> recover(const storage::LogReader& log, storage::StreamId stream);

  void meter(const AccountId& account, const directory::UsageBytes& bytes);
  /// Adds what was metered to `append`, whose first record will have the number `next`, and takes
  /// out what is counted. Nothing to do: `append` stays without rows.
  void write(directory::UsageMonth month, storage::Sequence next, storage::Append& append);

  /// Bills that are due, as they are written. Each is to be answered, once. None may wait
  /// `in_haste`.
  [[nodiscard]] std::vector<directory::ReportUsage> due(Instant now, bool in_haste);
  /// `answer` is that to `ReportUsage`: `none` where it was accepted. False: the bill is not taken.
  bool answered(const directory::ReportUsage& told, ErrorCode answer);

  /// For one more bill, or one of `account` that is there.
  [[nodiscard]] bool has_room_for(const AccountId& account, directory::UsageMonth month) const;
  /// Its group has said so when it was asked last.
  [[nodiscard]] bool has_used_up(const AccountId& account, directory::UsageMonth month) const;
  /// Its group says so again with the next bill, if it is still true.
  void forget_used_up(const AccountId& account, directory::UsageMonth month);
  /// Nobody owes anything that is written.
  [[nodiscard]] bool empty() const { return bills_.empty(); }
  /// That no group has counted to their end.
  [[nodiscard]] std::size_t open_bills() const;

 private:
  struct Open {
    directory::UsageBill bill;       ///< As it is written.
    directory::UsageBytes counted;   ///< Of it.
    bool is_used_up = false;         ///< What the account may use.
    directory::UsageBytes accepted;  ///< By the last answer, whether counted or not.
    directory::UsageBytes seen;      ///< At `grew_at`.
    Instant grew_at;
    std::optional<Instant> wait_ends;  ///< Absent until uncounted bytes are first due.

    void note_growth(Instant now);
    [[nodiscard]] bool may_wait(Instant now) const;
  };
  using Key = std::pair<AccountId, directory::UsageMonth>;

  std::size_t bills_max_;
  std::map<AccountId, directory::UsageBytes> metered_;  ///< And not written.
  std::map<Key, Open> bills_;
  std::vector<Key> waiting_;  ///< To be told in this round.
  std::size_t under_way_ = 0;
  Instant round_began_{};
  bool was_refused_ = false;  ///< One of this round.
};

}  // namespace hearth::relay
