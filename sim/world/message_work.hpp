#pragma once

#include "actors/runtime/step.hpp"
#include "sim/drill/profile.hpp"
#include "sim/world/processor.hpp"

#include <chrono>

namespace hearth::sim {

/// What to charge `processor` for a message. `request` is null for an answer. In a scaled drill,
/// only work that grows with the number of households is multiplied.
[[nodiscard]] std::chrono::nanoseconds message_work(const drill::Profile& profile,
                                                    const Processor& processor, MessageKind kind,
                                                    const Delivered* request);

}  // namespace hearth::sim
