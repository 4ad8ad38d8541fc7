#pragma once
// The file `last_export`, in which `hearth cluster export` tells its directory how it ended.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"

#include <chrono>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace hearth::cli::exports {

/// Four runs of the usual timer. An older export is a warning.
inline constexpr std::chrono::hours export_late_after{1};
/// A daily timer stays within it. An older export is a finding.
inline constexpr std::chrono::hours export_overdue_after{26};

struct LastExport {
  WallTime time;  ///< Of the newest good export or, before there is one, of the first attempt.
  bool has_succeeded = false;
  std::string failure = {};  ///< Why the last attempt failed, in one line. Empty if it did not.
};

/// Of the directory in `data`. A damaged file counts as none, because the next export replaces it.
[[nodiscard]] std::optional<LastExport> read_last_export(const std::filesystem::path& data);

/// Records an attempt that began at `time`. A failure keeps the time of the newest good export.
[[nodiscard]] Result<void> record_export(const std::filesystem::path& data, WallTime time,
                                         const Result<void>& outcome);

/// The problem, with its remedy, of a directory whose exports have stopped.
[[nodiscard]] std::optional<std::string> export_finding(const std::optional<LastExport>& last,
                                                        WallTime now);

/// What is worth saying, but is no reason to hold up an upgrade or a drill.
[[nodiscard]] std::vector<std::string> export_warnings(const std::optional<LastExport>& last,
                                                       WallTime now);

}  // namespace hearth::cli::exports
