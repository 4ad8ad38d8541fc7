#pragma once

#include "sim/drill/faults.hpp"

#include <string>
#include <vector>

namespace hearth::drill {

/// What happened, in the past tense: "the super-peers of eu became 30 times slower". `victims`, if
/// a run has drawn some, stand for the nodes that the fault chooses.
[[nodiscard]] std::string fault_words(const FaultAction& action,
                                      const std::vector<std::string>& victims);

}  // namespace hearth::drill
