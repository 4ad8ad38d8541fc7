#pragma once

#include "nodes/cli/doctor/verdict.hpp"

namespace hearth::cli::doctor {

/// Asks Avahi whether HOSTNAME.local, at which phones sign in, leads to this computer. It blocks
/// for up to ten seconds. The verdict has no detail if it does, or if Avahi does not answer.
[[nodiscard]] Verdict check_local_name();

}  // namespace hearth::cli::doctor
