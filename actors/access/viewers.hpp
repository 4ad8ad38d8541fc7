#pragma once
// A viewer is somebody who lets the household's TV use their history and playlists. That consent
// is a grant of the kind `screen` whose `item` is the TV's grant, and whose `person` is the viewer,
// or empty for the owner. It has a screen's rights, and no secret proves it.

#include "actors/access/access_machine.hpp"
#include "actors/access/grant_log.hpp"

#include <vector>

namespace hearth::home {

[[nodiscard]] inline bool is_viewer(const Grant& grant) {
  return grant.kind == GrantKind::screen && !grant.item.is_zero();
}

/// Such a question names the TV in `item`, and gives no name to a new one.
[[nodiscard]] inline bool is_about_viewers(const ManageAccess& question) {
  return question.grant_kind == GrantKind::screen && !question.item.is_zero() &&
         question.name.empty();
}

/// Lists the TV's viewers, after it has added or removed the caller for `create` or `revoke`.
/// `drafted` is a new grant of the caller's. Errors: `not_allowed`, `not_found`, `value_invalid`.
[[nodiscard]] Result<std::vector<Grant>> manage_viewers(const ManageAccess& question,
                                                        const AccessCaller& caller, Grant drafted,
                                                        GrantLog& log,
                                                        AccessMachine::Appends& appends);

}  // namespace hearth::home
