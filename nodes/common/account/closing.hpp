#pragma once
// A deleted account, as long as its devices ask for it.

#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "nodes/common/account/directory_session.hpp"

#include <string>

namespace hearth::cli::account {

struct ClosedAccount {
  AccountId account;
  WallTime at;  ///< When it was deleted, as the directories say.
};

/// Precondition: the device's account is closed. Errors: `message_malformed`, and those
/// of `client::AccountCommand::budget`.
[[nodiscard]] Result<ClosedAccount> find_closed(DirectorySession& session);

/// "erasing" until nothing can be left, and then "erased".
[[nodiscard]] std::string to_table(const ClosedAccount& closed, WallTime now);
[[nodiscard]] std::string to_json(const ClosedAccount& closed, WallTime now);

/// To stdout, as things are now.
void print_closed(const ClosedAccount& closed, bool json);
/// Finds and prints it. Errors: as `find_closed`.
[[nodiscard]] Result<void> show_closed(DirectorySession& session, bool json);

}  // namespace hearth::cli::account
