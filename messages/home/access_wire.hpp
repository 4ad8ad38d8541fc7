#pragma once
// Between the commands of access and the one struct in which they travel.

#include "messages/base/result.hpp"
#include "messages/home/access_commands.hpp"

#include <cstdint>

namespace hearth::home {

[[nodiscard]] ManageAccess to_wire(const AccessQuestion& question);
/// It ignores the fields that the action does not use. Errors: `not_allowed`, `not_found` and
/// `value_invalid` for a combination that is no command, such as creating a login.
[[nodiscard]] Result<AccessQuestion> from_wire(const ManageAccess& wire);
/// The `link::feature_*` without which a home would refuse the question, or take it for another.
[[nodiscard]] std::uint64_t feature_needed(const AccessQuestion& question);

}  // namespace hearth::home
