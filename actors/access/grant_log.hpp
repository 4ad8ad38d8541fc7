#pragma once

#include "messages/base/result.hpp"
#include "messages/home/access_messages.hpp"
#include "storage/event_log.hpp"

#include <map>
#include <string_view>
#include <vector>

namespace hearth::home {

/// GrantLog holds a home's grants in memory and writes their changes to a log stream. It takes a
/// snapshot after every `snapshot_after` records, so that older records can be trimmed.
class GrantLog {
 public:
  static constexpr storage::Sequence snapshot_after = 512;
  /// The number of revoked logins that are remembered. The oldest are forgotten first.
  static constexpr std::size_t revoked_max = 4096;

  explicit GrantLog(storage::StreamId stream) : stream_(stream) {}

  [[nodiscard]] Result<void> recover(const storage::LogReader& log);
  /// Applies `change` in memory, and returns the append that the caller must write to the log.
  [[nodiscard]] storage::Append record(const AccessChanged& change);
  /// Removes the grants `ids`, notes the logins for `was_revoked`, and returns the append to write.
  [[nodiscard]] storage::Append revoke(const std::vector<GrantId>& ids);
  /// Whether `login` is among the last `revoked_max` logins that `revoke` removed. Expiry,
  /// replacement or a restore does not count.
  [[nodiscard]] bool was_revoked(const GrantId& login) const { return revoked_.contains(login); }
  /// Removes all grants but the person records, since a restored backup may contain revoked ones.
  [[nodiscard]] storage::Append end_credentials();
  /// The number of logins, share links, app passwords and household TVs.
  [[nodiscard]] std::size_t credential_count() const;

  [[nodiscard]] const std::map<GrantId, Grant>& all() const { return grants_; }
  /// Returns null if there is no such grant. The pointer is valid until the next change.
  [[nodiscard]] const Grant* find(const GrantId& id) const;
  [[nodiscard]] const Grant* find_user(std::string_view user) const;
  /// Returns the account's grants of one kind, oldest first. It leaves out viewers' grants, by
  /// which people let a household TV use their history and playlists.
  [[nodiscard]] std::vector<Grant> of(const AccountId& account, GrantKind kind) const;

 private:
  void apply(const AccessChanged& change);

  storage::StreamId stream_;
  std::map<GrantId, Grant> grants_;
  std::map<GrantId, storage::Sequence> revoked_;  ///< The log record that revoked each login.
  storage::Sequence sequence_ = 0;
  storage::Sequence snapshot_at_ = 0;
};

}  // namespace hearth::home
