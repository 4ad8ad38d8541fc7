#pragma once
// playlist export, personal export and personal import. The file "-" is standard output.

#include "nodes/cli/library/library_commands.hpp"

#include <string>

namespace hearth::cli {

/// `path` is the playlist's route.
[[nodiscard]] Result<void> export_playlist(const ApiClient& api, const LibraryOptions& options,
                                           const std::string& path, const std::string& file);
[[nodiscard]] Result<void> export_personal(const ApiClient& api, const LibraryOptions& options,
                                           const std::string& file);
[[nodiscard]] Result<void> import_personal(const ApiClient& api, const LibraryOptions& options,
                                           const std::string& file);

}  // namespace hearth::cli
