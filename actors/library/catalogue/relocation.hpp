#pragma once

#include "actors/library/catalogue/move_tracker.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace hearth::home {

/// Whether the media folder `former` is now at the path `folder`: more than half of its files are
/// in `layout`, the sorted (path, size) hashes of `folder`. If so, moves its entries there.
bool relocate(const std::string& former, const std::string& folder,
              const std::vector<std::uint64_t>& layout, const CatalogueMachine& catalogue,
              const WriteEvent& write);

}  // namespace hearth::home
