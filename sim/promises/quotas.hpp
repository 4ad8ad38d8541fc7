#pragma once

#include "sim/promises/scene.hpp"

namespace hearth::sim {

/// Whether super-peers have passed on as many bytes for the household of `home` as its quota
/// allows, so that they may refuse it.
[[nodiscard]] bool may_be_over_quota(Scene& scene, const NodeId& home);

}  // namespace hearth::sim
