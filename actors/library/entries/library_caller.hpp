#pragma once

#include "actors/library/entries/library_scope.hpp"
#include "messages/base/ids.hpp"

#include <functional>
#include <optional>
#include <string>

namespace hearth::home {

/// Returns the name of a person of the family, an empty one for the home's owner, and nothing for
/// any other account.
using FamilyNames = std::function<std::optional<std::string>(const AccountId&)>;

/// Returns what a person of the family may see.
using FamilyScopes = std::function<LibraryScope(const AccountId&)>;

/// The account that sends a request to the library, what it may see, and the current time.
struct LibraryCaller {
  LibraryScope scope;
  AccountId account = {};  ///< Zero: the home's owner.
  WallTime now = {};
  FamilyNames family = {};  ///< Empty: the caller is a guest.
  bool knows_cards = true;  ///< False for an older gateway, which lists each file of a film.
  FamilyScopes family_scopes = {};
  ItemId tv = {};  ///< The grant of the TV that sends the request, or zero.
};

}  // namespace hearth::home
