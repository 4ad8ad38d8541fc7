#pragma once
// Who a group begins with: the first map of groups to directories. Pure.

#include "actors/replication/operator_desk.hpp"
#include "messages/replication/configuration.hpp"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace hearth::replication {

/// More of them make every commit wait for more, and lose nothing less.
inline constexpr std::size_t founding_voters_max = 9;

/// The members that group number `group` has at first: all `founders`, up to `members_max`. Regions
/// take turns in leading groups, and so do the directories of a region. Where one dies another one
/// of its region is next, then those of the next region. `listed` says who is of which region; it
/// may have changed since, so that it decides who leads, and never who votes.
[[nodiscard]] Configuration founding_members(std::uint32_t group,
                                             const std::vector<NodeId>& founders,
                                             const std::vector<ListedDirectory>& listed);

}  // namespace hearth::replication
