#pragma once
// What the operator names, read. Nothing: it was said why.

#include "messages/base/result.hpp"
#include "sim/drill/plan.hpp"
#include "sim/drill/profile.hpp"
#include "sim/drill/variation.hpp"

#include <filesystem>
#include <optional>
#include <string>

namespace hearth::sim {

/// Why the simulator cannot play the drill; empty if it can.
[[nodiscard]] std::string why_not_runnable(const drill::Drill& drill);
/// A drill that can run. Says nothing: the error has one problem a line.
[[nodiscard]] Result<drill::Drill> read_runnable_drill(const std::string& name_or_file,
                                                       const drill::Variation& variation = {});
/// The same, and says the problems. With `needs_control`, a drill that has none is a problem.
[[nodiscard]] std::optional<drill::Drill> load_drill(const std::string& name_or_file,
                                                     bool needs_control,
                                                     const drill::Variation& variation);
/// What is played of a drill that `load_drill` gave: its control, or all but its control.
[[nodiscard]] drill::Drill part_to_play(drill::Drill drill, bool control);
/// Empty: the built-in one.
[[nodiscard]] std::optional<drill::Profile> load_profile(const std::string& file);
[[nodiscard]] std::optional<std::string> read_file(const std::filesystem::path& file,
                                                   std::size_t bytes_max);

}  // namespace hearth::sim
