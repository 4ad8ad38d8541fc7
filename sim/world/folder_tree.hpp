#pragma once

#include "sim/random.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace hearth::sim {

/// Draws the paths of `count` folders, each after its parent. Many names begin with the name of a
/// sibling, differ from it only in case, or repeat at another depth, so that a careless comparison
/// of paths confuses them.
[[nodiscard]] std::vector<std::string> draw_folder_tree(Random random, std::uint32_t count);

}  // namespace hearth::sim
