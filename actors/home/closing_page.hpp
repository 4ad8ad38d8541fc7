#pragma once

#include "actors/chain/account_chain.hpp"

#include <variant>

namespace hearth::home {

/// The alarm of a home that is told of a closing that it cannot verify.
inline constexpr const char* unverified_closing =
    "a directory says that the account was deleted, which this home cannot verify";

/// Whether `page` says that its account was deleted, be that verifiable or not.
///
/// A closing erases the events before it, so a home that has not heard of its signer can never
/// verify it, nor learn whom those events revoked. Such a home adds the account to its
/// `UnconfirmedAccounts`. A directory that lies stops it only until a page says otherwise.
[[nodiscard]] inline bool tells_of_closing(const directory::ChainPage& page) {
  if (page.events.empty()) {
    return false;
  }
  const auto last = directory::read_event(page.events.back().event);
  return last && std::holds_alternative<directory::AccountClosed>(last.value().event.action);
}

}  // namespace hearth::home
