#pragma once
// Revoking all devices at once, when a bag with all of them is lost. Homes stay: they stand where
// the media are, and nobody could play anything without them.

#include "nodes/common/account/ask_account.hpp"

#include <string>
#include <vector>

namespace hearth::cli::account {

struct OthersRevoked {
  std::vector<directory::Device> devices;  ///< In the order in which they were.
  Result<client::DevicesListed> account;   ///< As it is then; or what has broken it off.
};

/// Revokes every device but homes and those in `kept`. Each is an event of its own: after an error
/// the same again goes on with the rest. `ask` is of a manager in `kept`. Errors: those of `ask`.
[[nodiscard]] OthersRevoked revoke_others(const AskAccount& ask, const std::vector<NodeId>& kept);

/// To be put behind the reason why it broke off: what was done before. Empty: nothing was.
[[nodiscard]] std::string progress_text(const OthersRevoked& revoked);

}  // namespace hearth::cli::account
