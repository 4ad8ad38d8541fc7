#pragma once
// Replaces files of a data folder so that a crash leaves all of the old ones, or a replacement that
// can be finished. What is replaced is moved to a folder `replaced-TIME`. The caller holds the
// lock.

#include "messages/base/result.hpp"

#include <filesystem>
#include <string>
#include <vector>

namespace hearth::backup {

/// Renames `from` to `to`, whose folder is made if need be, and syncs both folders.
[[nodiscard]] Result<void> move_durably(const std::filesystem::path& from,
                                        const std::filesystem::path& to);

/// Returns an empty folder for the new files. Errors, here and below: those of writing.
[[nodiscard]] Result<std::filesystem::path> begin_replacement(const std::filesystem::path& data);

/// Deletes the new files of a replacement that was not committed.
void abandon_replacement(const std::filesystem::path& data);

/// Sets the files and folders `names` aside and moves the new ones in. `names` includes all of
/// those. Returns the folder of what was set aside, which is empty if there was nothing.
[[nodiscard]] Result<std::filesystem::path> commit_replacement(
    const std::filesystem::path& data, const std::vector<std::string>& names);

/// Whether a crash has interrupted `commit_replacement`.
[[nodiscard]] bool is_replacement_pending(const std::filesystem::path& data);

/// Does the rest of it, and returns the same.
[[nodiscard]] Result<std::filesystem::path> finish_replacement(const std::filesystem::path& data);

}  // namespace hearth::backup
