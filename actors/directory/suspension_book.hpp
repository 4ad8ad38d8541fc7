#pragma once
// The stored rows that say which accounts of a Raft group an operator has suspended. A row's key is
// `y<account id>`, with no hash bucket prefix, so that one range scan finds all of them.

#include "actors/directory/rows_by_account.hpp"
#include "messages/directory/suspension_messages.hpp"

#include <string>

namespace hearth::directory {

inline constexpr char suspension_prefix = 'y';

[[nodiscard]] inline std::string suspension_key(const AccountId& account) {
  return suspension_prefix + std::string(account.bytes.begin(), account.bytes.end());
}

using SuspensionBook = RowsByAccount<AccountSuspension, 10, suspension_key>;

}  // namespace hearth::directory
