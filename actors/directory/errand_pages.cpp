// Errand: what is about the page of an account.

#include "actors/directory/errand.hpp"
#include "actors/directory/name_claims.hpp"
#include "messages/directory/account_page_messages.hpp"
#include "messages/seal/digest.hpp"

namespace hearth::directory {

/// Whoever has a session names its account; whoever has a password, the account's name.
Errand::Next Errand::begin_at_page(const Known& known) {
  const auto at = [&](const auto& message) -> Next {
    if (!message) {
      return message.error();
    }
    account_ = message.value().account;
    return account_.is_zero() ? look_up(known) : at_account();
  };
  switch (question_.header.kind) {
    case ShowAccount::kind: return at(unpack<ShowAccount>(question_.envelope));
    case LogOut::kind: return at(unpack<LogOut>(question_.envelope));
    default: break;
  }
  const auto command = unpack<LogIn>(question_.envelope);
  if (!command) {
    return command.error();
  }
  if (command.value().name.empty()) {
    return look_up(known);
  }
  // Names that are known here are asked for all the same: others would take longer.
  keys_ = claims_on_typed_name(command.value().name);
  return find_next();
}

/// A name that nobody has costs what any other does. So it leads to an account that is none, of any
/// group: the way to that of the name itself would be known, and its time.
Errand::Next Errand::at_no_account() {
  account_ = seal::digest_as<AccountId>(keys_.back().id.view());
  return at_account();
}

}  // namespace hearth::directory
