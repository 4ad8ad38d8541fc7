#pragma once

#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"
#include "storage/event_log.hpp"

#include <set>
#include <vector>

namespace hearth::home {

/// UnconfirmedAccounts are those whose history at this home may lack revocations, so that none of
/// their devices comes in until a directory has told all of it. That is so after a closing that the
/// home cannot verify, and after a restore from a backup. The zero id is the home's own account.
///
/// They are rows of the trust stream, and so outlast a restart. Call `recover` first. It is pure.
class UnconfirmedAccounts {
 public:
  using Appends = std::vector<storage::Append>;

  /// Errors: `log_corrupt`.
  [[nodiscard]] Result<void> recover(const storage::LogReader& log);

  [[nodiscard]] bool contains(const AccountId& account) const {
    return accounts_.contains(account) || (is_restored_ && account.is_zero());
  }
  /// The home was restored, and no directory has confirmed its own account since.
  [[nodiscard]] bool is_restored() const { return is_restored_; }
  /// The home's own account is said to be closed, which also suspends the grants made at the home.
  [[nodiscard]] bool may_be_closed() const { return accounts_.contains({}); }

  void add(const AccountId& account, Appends& out);
  /// A directory has told the whole history of `account`, or the home has forgotten that account.
  void remove(const AccountId& account, Appends& out);

 private:
  std::set<AccountId> accounts_;
  bool is_restored_ = false;
};

/// What a restore appends to a home's log. The caller sets `expected`.
[[nodiscard]] storage::Append await_directory_after_restore();

}  // namespace hearth::home
