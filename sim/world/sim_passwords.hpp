#pragma once
// The simulated side of a directory's passwords: as long as a real processor takes, for no work.

#include "actors/roles/directory_roles.hpp"
#include "actors/roles/roles.hpp"
#include "sim/timers.hpp"

#include <functional>

namespace hearth::sim {

/// Works on one password after the other, for one life of the process, which `is_alive` knows.
/// `timers` outlives it.
[[nodiscard]] PasswordPort password_port(Timers& timers, std::function<bool()> is_alive);

}  // namespace hearth::sim
