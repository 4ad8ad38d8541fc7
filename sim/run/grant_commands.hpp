#pragma once
// The commands that simulated people send about a grant of any kind.

#include "actors/access/credentials.hpp"

#include <string>

namespace hearth::sim {

/// Shows the secret of `grant` in the way that its holder would.
[[nodiscard]] inline home::AccessCommand proof_for(const home::Grant& grant) {
  if (grant.kind == home::GrantKind::app_password) {
    return home::VerifyPassword{home::user_of(grant.id), grant.secret};
  }
  return home::VerifyToken{grant.kind, grant.id, grant.secret};
}

/// Creates a grant of this kind, or the invitation to a login. `item` is that of a link.
[[nodiscard]] inline home::AccessCommand creation_of(home::GrantKind kind, const ItemId& item = {},
                                                     const std::string& person = {}) {
  switch (kind) {
    case home::GrantKind::link: return home::CreateLink{item};
    case home::GrantKind::app_password: return home::CreateAppPassword{"an app", {person}};
    case home::GrantKind::person: return home::SetPerson{person};
    case home::GrantKind::screen: return home::AddTv{"a TV", {person}};
    default: return home::CreateInvitation{{person}};
  }
}

}  // namespace hearth::sim
