#pragma once
// The folder `history` of a directory, in which changes wait until the log has them. A command only
// leaves a file there, so it never waits for a quorum. Source: docs/dev/formats/support.md.

#include "messages/base/result.hpp"
#include "messages/directory/history_messages.hpp"

#include <filesystem>
#include <map>
#include <string>

namespace hearth::cli {

inline constexpr const char* history_folder = "history";

/// The person who types this command: whoever ran sudo, or else the user of the process.
[[nodiscard]] directory::ChangeAuthor author_with(std::string reason);

/// Dates `change`, gives it an id if it has none, and makes it durable in the data folder
/// `directory`. A subject that is too long is cut. Errors: those of writing.
[[nodiscard]] Result<void> file_change(const std::filesystem::path& directory,
                                       directory::OperatorChange change);

/// The changes that wait in the data folder `directory`, by file. Damaged files are left out.
[[nodiscard]] std::map<std::filesystem::path, directory::OperatorChange> waiting_changes(
    const std::filesystem::path& directory);

}  // namespace hearth::cli
