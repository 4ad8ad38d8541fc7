#pragma once

#include "actors/directory/directory_machine.hpp"
#include "messages/directory/suspension_messages.hpp"

#include <vector>

namespace hearth::directory {

/// RecentView reads accounts from the replicas of this directory, without asking a leader. What it
/// returns is at most `DirectoryMachine::recent` old. Make one for each step.
///
/// Errors of all functions: `no_quorum` (the replica is too old), `log_corrupt`, `disk_failed`.
class RecentView {
 public:
  using Account = RecentAccounts::Account;

  RecentView(const DirectoryMachine::Config& config, RecentAccounts& cache, Instant now)
      : config_(config), cache_(cache), now_(now) {}

  /// Returns the account, even if it is closed, or null if it does not exist.
  [[nodiscard]] Result<Account> account(const AccountId& id);
  /// The open account that `device` is a member of. Errors: `device_unknown`, `account_closed`.
  [[nodiscard]] Result<Account> account_of(const NodeId& device);
  /// Returns the id of the avatar image in the account's profile, or a zero id if it has none.
  [[nodiscard]] Result<BlobId> avatar_of(const AccountId& id) const;
  /// Fails with `account_suspended` if an operator has suspended the account.
  [[nodiscard]] Result<void> require_unsuspended(const AccountId& id) const;
  /// Returns a page of the suspended accounts that follow `after`, ordered by group and then by id.
  [[nodiscard]] Result<SuspendedListed> suspended(const AccountId& after);

 private:
  [[nodiscard]] GroupId group_of(BytesView id) const;
  [[nodiscard]] Result<const GroupPort*> replica(GroupId group) const;
  [[nodiscard]] Result<std::vector<AccountId>> suspended_in(GroupId group) const;

  const DirectoryMachine::Config& config_;
  RecentAccounts& cache_;
  Instant now_;
};

}  // namespace hearth::directory
