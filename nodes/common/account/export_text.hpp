#pragma once
// What the directories have of an account, for its owner: without its sessions, what they keep of
// the password, and usage of earlier months.

#include "messages/base/types.hpp"
#include "nodes/common/account/ask_account.hpp"

#include <string>

namespace hearth::cli::account {

struct AccountExport {
  client::DevicesListed account;                 ///< Verified.
  std::vector<directory::RecordedEvent> events;  ///< Verified, but for their times; all of them.
  directory::HomesListed homes;                  ///< Where they are now, and who shares any.
  directory::AccountShown page;                  ///< What nobody has signed.
  directory::UsageShown usage;                   ///< Of this month.
};

/// Asks for all of it, as any device of the account. Errors: those of `ask`.
[[nodiscard]] Result<AccountExport> collect_export(const AskAccount& ask);

/// JSON to be read, with the bytes that were signed: so whoever has it can verify it again.
[[nodiscard]] std::string to_json(const AccountExport& all, const NodeId& self, WallTime now);

}  // namespace hearth::cli::account
