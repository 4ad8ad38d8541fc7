#pragma once
// What tests know of the command that runs them. tests/README.md has the rules.

#include <chrono>
#include <cstdlib>
#include <string_view>

namespace hearth::suite {

/// True under `./dev test --long`, which also runs the suites whose names begin with "Long".
[[nodiscard]] inline bool is_long_run() {
  const char* const value = std::getenv("HEARTH_LONG");
  return value != nullptr && std::string_view(value) == "1";
}

/// How far a sweep goes in this run.
template <class Extent>
[[nodiscard]] Extent sweep(Extent quick, Extent full) {
  return is_long_run() ? full : quick;
}

/// The deadline of every wait in real time. It guards against a hang, and is no check.
[[nodiscard]] inline std::chrono::seconds patience() {
  const char* const value = std::getenv("HEARTH_PATIENCE");
  return std::chrono::seconds(value == nullptr ? 120 : std::strtol(value, nullptr, 10));
}

}  // namespace hearth::suite
