#pragma once

#include "messages/base/result.hpp"

#include <filesystem>
#include <memory>
#include <string_view>

namespace hearth::logs {

/// Appends the log's lines of level info and above to `path`, until the result is dropped. At 1 MiB
/// the file replaces PATH.1, and a new one begins. It is for a process that has not called `start`.
/// Errors: those of opening the file.
[[nodiscard]] Result<std::shared_ptr<void>> open_log_file(const std::filesystem::path& path);

/// Writes `line` to each of those files. A line that cannot be written is lost. Any thread.
void append_to_log_files(std::string_view line);

}  // namespace hearth::logs
