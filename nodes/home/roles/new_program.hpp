#pragma once

#include "nodes/common/support/program/stop_signals.hpp"
#include "nodes/home/roles/home_settings.hpp"

#include <filesystem>

namespace hearth::cli {

/// Whether `become_new_program` has started this process, and has chosen its flags.
[[nodiscard]] bool is_upgraded_process();

/// Replaces this process by `program`, as the home of `options`, which must have been stopped. The
/// program first has to serve that home in a child process, because there is no way back from an
/// exec. Returns only with the reason why it cannot start, or with `stopping` if `stop` ends that.
[[nodiscard]] Error become_new_program(const std::filesystem::path& program,
                                       const HomeOptions& options, StopSource& stop);

}  // namespace hearth::cli
