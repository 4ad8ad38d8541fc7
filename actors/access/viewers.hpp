#pragma once
// A viewer is somebody who lets the household's TV use their history and playlists. That consent
// is a grant of the kind `screen` whose `item` is the TV's grant, and whose `person` is the viewer,
// or empty for the owner. It has a screen's rights, and no secret proves it.

#include "actors/access/access_machine.hpp"
#include "actors/access/grant_log.hpp"

#include <optional>
#include <vector>

namespace hearth::home {

[[nodiscard]] inline bool is_viewer(const Grant& grant) {
  return grant.kind == GrantKind::screen && !grant.item.is_zero();
}

[[nodiscard]] inline bool is_household_tv(const Grant& grant) {
  return grant.kind == GrantKind::screen && !is_viewer(grant);
}

/// If `grant` lets a TV use a person's history and playlists, returns the TV's id, or else zero.
[[nodiscard]] inline GrantId viewed_tv(const Grant& grant) {
  return is_viewer(grant) ? grant.item : GrantId{};
}

// These three functions return the TV's viewers: one grant for each person who lets the TV use
// their history and playlists. Errors: `not_allowed`, `not_found`.

[[nodiscard]] Result<std::vector<Grant>> list_viewers(const GrantId& tv, const AccessCaller& caller,
                                                      const GrantLog& log);
/// Stores `drafted` as the caller's consent that the TV may use their history and playlists, unless
/// they have one. Error: `value_invalid` if `drafted` is absent or its id is taken.
[[nodiscard]] Result<std::vector<Grant>> add_viewer(const GrantId& tv, const AccessCaller& caller,
                                                    std::optional<Grant> drafted, GrantLog& log,
                                                    AccessMachine::Appends& appends);
[[nodiscard]] Result<std::vector<Grant>> remove_viewer(const GrantId& tv,
                                                       const AccessCaller& caller, GrantLog& log,
                                                       AccessMachine::Appends& appends);

}  // namespace hearth::home
