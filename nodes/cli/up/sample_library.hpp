#pragma once
// The library that `hearth up` serves without --media. deploy/sample_library.sh makes it.

#include "nodes/common/client/api_client.hpp"

#include <filesystem>

namespace hearth::cli::up {

/// Its name in the data folder.
inline constexpr const char* samples_folder = "samples";

/// Makes `folder` unless it exists, which takes about half a minute of processor time.
/// Errors: `not_found` (no FFmpeg or bash), `disk_failed`.
[[nodiscard]] Result<void> make_sample_library(const std::filesystem::path& folder);

/// Waits for the home's scan, and then imports the playlist and the history that lie in `folder`.
/// It does that only once, so that the visitor's changes stay. Errors: those of the API.
[[nodiscard]] Result<void> import_sample_history(const ApiClient& api,
                                                 const std::filesystem::path& folder);

}  // namespace hearth::cli::up
