#pragma once
// The small files of a home's data folder: all but its log and what is disposable.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"

#include <cstddef>
#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::backup {

/// Contents by their path below the data folder.
using HomeFiles = std::map<std::string, Bytes>;

inline constexpr std::string_view backup_suffix = ".hearth-backup";
inline constexpr std::size_t home_files_max = 1000;
inline constexpr std::size_t home_file_bytes_max = std::size_t{1} << 20U;

/// Whether `name` stays below the data folder, and is that of a file which a backup keeps.
[[nodiscard]] bool is_home_file(std::string_view name);

/// Reads them, those nearest to `data` first. Files beyond the limits above are not the home's.
/// Errors: those of `read_file`.
[[nodiscard]] Result<HomeFiles> read_home_files(const std::filesystem::path& data);

/// Whether `data` is the folder of a home, even if its file `role` is damaged.
[[nodiscard]] bool is_home_folder(const std::filesystem::path& data);

/// Whether the home in `data` is in its first run, and has no media folder yet.
[[nodiscard]] bool awaits_folders(const std::filesystem::path& data);

/// The names of the files without which the home in `data` cannot start, and that are damaged.
[[nodiscard]] std::vector<std::string> damaged_files(const std::filesystem::path& data);

/// The entries of `folder` in the order of their names. Empty if it cannot be read.
[[nodiscard]] std::vector<std::filesystem::path> entries_of(const std::filesystem::path& folder);

/// "2026-11-28T070857Z", which every file system allows in a name.
[[nodiscard]] std::string time_for_name(WallTime time);

}  // namespace hearth::backup
