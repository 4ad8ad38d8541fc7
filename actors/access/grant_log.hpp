#pragma once

#include "messages/base/result.hpp"
#include "messages/home/access_messages.hpp"
#include "storage/event_log.hpp"

#include <map>
#include <string_view>
#include <vector>

namespace hearth::home {

/// GrantLog holds a home's grants and writes their changes to a stream. A snapshot after every
/// `snapshot_after` records lets the older ones go.
class GrantLog {
 public:
  static constexpr storage::Sequence snapshot_after = 512;
  /// Beyond so many revoked logins, the oldest are forgotten.
  static constexpr std::size_t revoked_max = 4096;

  explicit GrantLog(storage::StreamId stream) : stream_(stream) {}

  /// Errors: those of the log and of the codec.
  [[nodiscard]] Result<void> recover(const storage::LogReader& log);
  /// Applies a change and returns what makes it durable.
  [[nodiscard]] storage::Append record(const AccessChanged& change);
  /// Removes grants because somebody has ended them, and remembers the logins among them.
  [[nodiscard]] storage::Append revoke(const std::vector<GrantId>& ids);
  /// False for a login that has merely expired, was replaced, or was ended by a restore.
  [[nodiscard]] bool was_revoked(const GrantId& login) const { return revoked_.contains(login); }
  /// Removes every grant that admits somebody, and returns what makes that durable. Persons stay.
  [[nodiscard]] storage::Append end_credentials();
  /// The number of logins, links and app passwords.
  [[nodiscard]] std::size_t credential_count() const;

  [[nodiscard]] const std::map<GrantId, Grant>& all() const { return grants_; }
  /// These return null if there is none. The pointer is valid until the next change.
  [[nodiscard]] const Grant* find(const GrantId& id) const;
  [[nodiscard]] const Grant* find_user(std::string_view user) const;
  /// Returns the account's grants of one kind, the oldest first.
  [[nodiscard]] std::vector<Grant> of(const AccountId& account, GrantKind kind) const;

 private:
  void apply(const AccessChanged& change);

  storage::StreamId stream_;
  std::map<GrantId, Grant> grants_;
  std::map<GrantId, storage::Sequence> revoked_;  ///< With the record that removed each.
  storage::Sequence sequence_ = 0;
  storage::Sequence snapshot_at_ = 0;
};

}  // namespace hearth::home
