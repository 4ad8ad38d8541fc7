#pragma once
// Whether a drill can run on the cluster of an inventory. Pure: nobody is contacted.

#include "nodes/drills/live/inventory.hpp"
#include "nodes/drills/live/live_plan.hpp"

#include <optional>

namespace hearth::drill {

/// Unlike `plan_live`, it leaves no fault out. With `observe` it needs neither servers nor
/// commands. Errors: `value_invalid`, for a fault that the inventory cannot inject, and as
/// `plan_live`.
[[nodiscard]] Result<LivePlan> plan_deployed(const Drill& drill, const Inventory& inventory,
                                             bool observe);

/// The group of accounts whose leader `action` strikes, if it chooses its target in that way.
[[nodiscard]] std::optional<std::uint32_t> led_group(const FaultAction& action);

}  // namespace hearth::drill
