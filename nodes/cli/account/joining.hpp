#pragma once
// A device comes into an account: it shows a code, and waits until a manager has approved or said
// no.

#include "messages/base/result.hpp"
#include "messages/seal/node_list.hpp"
#include "nodes/common/account/account_entry.hpp"

#include <string>

namespace hearth::cli::account {

/// Shows code, words and link on stderr, which is in the journal of a service, on a terminal also a
/// QR code of the link; and blocks until the device is in an account. Errors: `pairing_refused`,
/// `timed_out` (nobody approved), `not_allowed` (it was revoked), `limit_reached`, `value_invalid`,
/// and those of `client::AccountCommand::budget`.
[[nodiscard]] Result<Joined> join_account(const Joiner& joiner, const seal::NodeList& nodes);

/// Which account it is, with words that every device of it shows: somebody between could have put
/// in another one.
[[nodiscard]] std::string to_text(const Joined& joined);

}  // namespace hearth::cli::account
