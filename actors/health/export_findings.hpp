#pragma once
// What the outcome of a directory's exports means for its operator. Pure.

#include "messages/base/types.hpp"

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace hearth::health {

inline constexpr const char* last_export_file = "last_export";
/// Four runs of the usual timer. An older export is a warning.
inline constexpr std::chrono::hours export_late_after{1};
/// A daily timer stays within it. An older export is a finding.
inline constexpr std::chrono::hours export_overdue_after{26};

struct LastExport {
  WallTime time;  ///< Of the newest good export or, before there is one, of the first attempt.
  bool has_succeeded = false;
  std::string failure = {};  ///< Why the last attempt failed, in one line. Empty if it did not.
};

/// The problem, with its remedy, of a directory whose exports have stopped.
[[nodiscard]] std::optional<std::string> export_finding(const std::optional<LastExport>& last,
                                                        WallTime now);

/// What is worth saying, but is no reason to hold up an upgrade or a drill.
[[nodiscard]] std::vector<std::string> export_warnings(const std::optional<LastExport>& last,
                                                       WallTime now);

}  // namespace hearth::health
