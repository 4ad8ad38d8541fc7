#pragma once

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "messages/directory/suspension_messages.hpp"

#include <cstddef>
#include <optional>
#include <set>
#include <vector>

namespace hearth::relay {

/// SuspensionList is a super-peer's copy of the suspended accounts and their devices. It is fetched
/// page by page, and the last copy stays in force while no directory answers.
///
/// Call `due` regularly, and `answered` once for each request that it returns.
class SuspensionList {
 public:
  static constexpr Millis refresh_every{5'000};
  static constexpr Millis retry_after{1'000};
  /// Once this many suspended accounts and devices are stored, further pages of them are ignored.
  static constexpr std::size_t ids_max = 1'000'000;

  [[nodiscard]] std::optional<directory::ListSuspended> due(Instant now);
  /// Takes one page. After the last page, returns the accounts that are no longer suspended.
  std::vector<AccountId> answered(const Result<directory::SuspendedListed>& page, Instant now);

  [[nodiscard]] bool has(const AccountId& id) const { return current_.accounts.contains(id); }
  [[nodiscard]] bool has(const NodeId& id) const { return current_.devices.contains(id); }
  [[nodiscard]] std::size_t accounts() const { return current_.accounts.size(); }
  /// Rises with each failure, so that the caller can turn to another directory.
  [[nodiscard]] std::size_t failures() const { return failures_; }

 private:
  struct Ids {
    std::set<AccountId> accounts;
    std::set<NodeId> devices;

    void add(const directory::SuspendedListed& page);
  };

  Ids current_;
  Ids arriving_;  ///< The ids from the pages of the unfinished fetch.
  AccountId after_;
  Instant due_at_ = {};  ///< When to request the next page. `max()` while one is awaited.
  std::size_t failures_ = 0;
};

}  // namespace hearth::relay
