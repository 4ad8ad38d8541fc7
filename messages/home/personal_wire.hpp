#pragma once
// Between the commands of personal data and the one struct in which they travel and are stored.

#include "messages/home/personal_commands.hpp"

#include <cstdint>

namespace hearth::home {

[[nodiscard]] ChangePersonal to_wire(const PersonalChange& change);
/// It ignores the fields that the action does not use.
[[nodiscard]] PersonalChange from_wire(const ChangePersonal& wire);
/// The `link::feature_*` without which a home would refuse the change, or take it for another.
[[nodiscard]] std::uint64_t feature_needed(const PersonalChange& change);

}  // namespace hearth::home
