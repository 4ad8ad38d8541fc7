#pragma once
// Tells a data folder from a copy of it, which may lack revocations. The folder `mark` holds one
// empty file whose name has the file's own time of birth, and a count that rises at each start and
// stop. A copy has another time of birth, and a copy that was laid over the original has two files.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"

#include <filesystem>

namespace hearth::backup {

/// Whether `data` is a copy, or was found to be one and its owner has not dismissed that.
[[nodiscard]] bool is_copied_folder(const std::filesystem::path& data);

/// Whether `data` is a copy in which no home has started yet.
[[nodiscard]] bool is_new_copy(const std::filesystem::path& data);

/// Makes `data` an original, in which the home lives from the next `renew_mark` on.
[[nodiscard]] Result<void> forget_mark(const std::filesystem::path& data);

/// Since when the home has lived in this very folder. Zero if the folder has no mark.
[[nodiscard]] WallTime folder_since(const std::filesystem::path& data);

/// Makes or advances the mark. In a copy it leaves the file `copied`. The caller holds the lock.
void renew_mark(const std::filesystem::path& data);

}  // namespace hearth::backup
