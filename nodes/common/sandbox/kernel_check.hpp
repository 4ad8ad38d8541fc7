#pragma once

#include "messages/base/result.hpp"

namespace hearth::sandbox {

/// Whether this process can open and decode media safely. It starts one child and waits for it.
/// Error: `not_found`, worded as "cause: remedy", with the name of every missing kernel feature.
[[nodiscard]] Result<void> check_kernel();

}  // namespace hearth::sandbox
