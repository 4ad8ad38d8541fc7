#pragma once
// Pure functions that tell the operator when a directory's account backups (exports) fail or lag.

#include "messages/base/types.hpp"

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace hearth::health {

inline constexpr const char* last_export_file = "last_export";
/// An export older than this gives a warning. It is four periods of the usual export timer.
inline constexpr std::chrono::hours export_late_after{1};
/// The health check `export` fails if the last export is older. This allows for a daily timer.
inline constexpr std::chrono::hours export_overdue_after{26};

struct LastExport {
  WallTime time;  ///< When the last export succeeded or, if none has, when the first was tried.
  bool has_succeeded = false;
  std::string failure = {};  ///< Why the last attempt failed, in one line. Empty if it did not.
};

/// Returns the problem and its remedy if `last->time` is older than `export_overdue_after`.
[[nodiscard]] std::optional<std::string> export_finding(const std::optional<LastExport>& last,
                                                        WallTime now);

/// Returns warnings that the account backup is missing, failed or late. They block no upgrade.
[[nodiscard]] std::vector<std::string> export_warnings(const std::optional<LastExport>& last,
                                                       WallTime now);

}  // namespace hearth::health
