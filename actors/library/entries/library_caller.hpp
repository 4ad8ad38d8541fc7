#pragma once

#include "actors/library/entries/library_scope.hpp"
#include "messages/base/ids.hpp"

#include <functional>
#include <optional>
#include <string>

namespace hearth::home {

/// Looks up a household member's name. It is "" for the home's owner, and nullopt for a non-member.
using FamilyNames = std::function<std::optional<std::string>(const AccountId&)>;

/// Returns the folders that a family member may see, and none for any other account.
using FamilyScopes = std::function<LibraryScope(const AccountId&)>;

/// Whether a search for these words must not tell that it has found the file with this id.
using ConcealsMatch = std::function<bool(const ItemId&, const std::string& words)>;

/// The account that sends a request to the library, what it may see, and the current time.
struct LibraryCaller {
  LibraryScope scope;
  AccountId account = {};  ///< Zero: the home's owner.
  WallTime now = {};
  FamilyNames family = {};  ///< Empty if the caller is not of the household, such as a guest.
  FamilyScopes family_scopes = {};
  ItemId tv = {};  ///< The grant id of the household TV that sends the request, or zero.
  ConcealsMatch conceals = {};  ///< Empty: no match is concealed.
};

}  // namespace hearth::home
