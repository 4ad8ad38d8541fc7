#pragma once

#include <cstdint>
#include <string>

namespace hearth::cli::doctor {

enum class Status : std::uint8_t {
  ok,
  skipped,  ///< The step does not apply to this machine.
  warning,  ///< Something is wrong, but media can still play.
  broken,   ///< The walk ends here.
};

/// Verdict is the result of one step of `hearth doctor`.
struct Verdict {
  Status status = Status::ok;
  std::string detail;
  std::string remedy = {};  ///< Of a warning or a broken step.
};

/// The verdict for a health problem, which is worded as "cause: remedy".
[[nodiscard]] inline Verdict verdict_on(Status status, const std::string& problem) {
  const auto colon = problem.find(": ");
  return {status, problem.substr(0, colon),
          colon == std::string::npos ? "see the log of the process" : problem.substr(colon + 2)};
}

}  // namespace hearth::cli::doctor
