#pragma once

#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"
#include "storage/event_log.hpp"

#include <set>
#include <vector>

namespace hearth::home {

/// UnconfirmedAccounts lists the accounts whose history (chain) at this home may lack revocations,
/// as after an unverifiable deletion or a restore from backup. Their devices are refused until a
/// directory has sent the whole chain. The zero id stands for the home's own account.
///
/// The list is stored in rows of the trust stream, so it survives a restart. Call `recover` first.
class UnconfirmedAccounts {
 public:
  using Appends = std::vector<storage::Append>;

  [[nodiscard]] Result<void> recover(const storage::LogReader& log);

  [[nodiscard]] bool contains(const AccountId& account) const {
    return accounts_.contains(account) || (is_restored_ && account.is_zero());
  }
  /// Whether the home was restored from a backup, and no directory has confirmed its account since.
  [[nodiscard]] bool is_restored() const { return is_restored_; }
  /// Whether a directory reported the home's own account deleted, which the home could not verify.
  [[nodiscard]] bool may_be_closed() const { return accounts_.contains({}); }

  /// Does in a running home what `await_directory_after_restore` does in a stopped one.
  void await_directory(Appends& out);
  void add(const AccountId& account, Appends& out);
  /// Unblocks `account`, once a directory has sent its whole history or the home has forgotten it.
  void remove(const AccountId& account, Appends& out);

 private:
  std::set<AccountId> accounts_;
  bool is_restored_ = false;
};

/// Returns what a restore logs to block all devices until a directory sends the account's history.
[[nodiscard]] storage::Append await_directory_after_restore();

}  // namespace hearth::home
