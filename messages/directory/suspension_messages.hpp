#pragma once
// Accounts that an operator has cut off. The order is an `AccountQuota`; super-peers enforce it.

#include "messages/base/ids.hpp"
#include "messages/envelope/message_kind.hpp"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace hearth::directory {

inline constexpr std::size_t suspended_page_ids_max = 4096;

/// By a super-peer, to the actor "accounts" of a directory.
/// Answer: `SuspendedListed`, at most 10 s old. Refused: `no_quorum`.
struct ListSuspended {
  static constexpr MessageKind kind{154};
  AccountId after;                  ///< `next` of the page before; zero for the first page.
  std::uint32_t padding_bytes = 0;  ///< A super-peer times these to test its own line.
  friend bool operator==(const ListSuspended&, const ListSuspended&) = default;
};

struct SuspendedListed {
  static constexpr MessageKind kind{155};
  std::vector<AccountId> accounts;
  /// Their devices. A super-peer knows the account of a home, but not that of a client.
  std::vector<NodeId> devices;
  AccountId next;  ///< Zero on the last page.
  friend bool operator==(const SuspendedListed&, const SuspendedListed&) = default;
};

/// A row of its own, because a leader of an older version would drop a new field of another row.
struct AccountSuspension {
  AccountId account;
  bool is_suspended = false;
  std::int64_t since_ms = 0;  ///< Unix time in milliseconds. 0: not suspended, or not known.
  friend bool operator==(const AccountSuspension&, const AccountSuspension&) = default;
};

}  // namespace hearth::directory
