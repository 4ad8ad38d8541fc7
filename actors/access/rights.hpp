#pragma once
// What each kind of user may do. `LibraryScope` decides which items they see.

#include "messages/home/access_messages.hpp"

#include <cstdint>

namespace hearth::home {

enum class UserKind : std::uint8_t {
  stranger,  ///< Has presented no valid credential.
  link,      ///< A visitor who opened a share link, and needs no account.
  screen,    ///< A TV of the household. It browses, plays and records progress.
  guest,     ///< A friend with an account of their own, with whom folders are shared.
  person,    ///< A family member other than the owner, using a login or an app password.
  owner,     ///< A login, app password or device of the home's owner.
  local,     ///< The holder of the home's API token (`token_file`), who has the owner's rights.
};

struct Rights {
  UserKind kind = UserKind::stranger;
  bool is_app = false;  ///< The user holds an app password, as a Subsonic or Jellyfin app does.

  [[nodiscard]] bool is_owner() const { return kind == UserKind::owner || kind == UserKind::local; }
  [[nodiscard]] bool is_household() const {
    return is_owner() || kind == UserKind::person || kind == UserKind::screen;
  }
  /// Whether this kind of user manages an account's credentials. `may_ask` limits apps further.
  [[nodiscard]] bool manages_grants() const { return is_owner() || kind == UserKind::guest; }
  friend bool operator==(const Rights&, const Rights&) = default;
};

/// Returns a stand-in credential for the home's API token. It has no id and is not stored or sent.
[[nodiscard]] Grant local_token();

/// Returns the rights of whoever holds `grant`. It does not verify the grant.
[[nodiscard]] Rights rights_of(const Grant& grant);

}  // namespace hearth::home
