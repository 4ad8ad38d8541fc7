#pragma once

#include "actors/chain/account_chain.hpp"

#include <variant>

namespace hearth::home {

/// The alarm text for a reported account deletion that the home cannot verify.
inline constexpr const char* unverified_closing =
    "a directory says that the account was deleted, which this home cannot verify";

/// Whether `page`, a part of an account's signed history, ends with the account's deletion. No
/// signature is checked. A deletion erases the earlier events, so a home that does not know its
/// signer can never verify it, nor learn whom those events revoked. The home then adds the account
/// to `UnconfirmedAccounts`, so a lying directory blocks it only until a valid page arrives.
[[nodiscard]] inline bool tells_of_closing(const directory::ChainPage& page) {
  if (page.events.empty()) {
    return false;
  }
  const auto last = directory::read_event(page.events.back().event);
  return last && std::holds_alternative<directory::AccountClosed>(last.value().event.action);
}

}  // namespace hearth::home
