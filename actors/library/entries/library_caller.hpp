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

/// Who asks the library, and when.
struct LibraryCaller {
  LibraryScope scope;
  AccountId account = {};  ///< Zero: the home's owner.
  WallTime now = {};
  FamilyNames family = {};  ///< Empty: the caller is a guest.
  bool knows_cards = true;  ///< See `LibraryView::knows_cards`.
  FamilyScopes family_scopes = {};
  ItemId tv = {};  ///< See `LibraryView::tv`.
};

}  // namespace hearth::home
