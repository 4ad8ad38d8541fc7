#pragma once
// The file `last_export`, in which `hearth cluster export` tells its directory how it ended.

#include "actors/health/export_findings.hpp"
#include "messages/base/result.hpp"
#include "messages/base/types.hpp"

#include <filesystem>
#include <optional>

namespace hearth::cli::exports {

using health::LastExport;

/// Of the directory in `data`. A damaged file counts as none, because the next export replaces it.
[[nodiscard]] std::optional<LastExport> read_last_export(const std::filesystem::path& data);

/// Records an attempt that began at `time`. A failure keeps the time of the newest good export.
[[nodiscard]] Result<void> record_export(const std::filesystem::path& data, WallTime time,
                                         const Result<void>& outcome);

}  // namespace hearth::cli::exports
