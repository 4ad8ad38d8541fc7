#pragma once
// Reads every user's history from the database of Plex or Jellyfin, also while that server runs.
// It also reads what a library of Apple Photos hides. All functions block on the disk.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"

#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::moving {

/// This is enough to copy the largest database on a slow disk.
inline constexpr Millis database_patience{300'000};
/// This is about 400,000 marks and entries.
inline constexpr std::size_t database_export_bytes_max = std::size_t{128} << 20U;
inline constexpr std::string_view no_server_database =
    "is no database of Plex or Jellyfin: choose com.plexapp.plugins.library.db, jellyfin.db or "
    "library.db";

/// The databases at the places where those servers' packages keep them. One is also listed if its
/// folder is closed to this user, so that the attempt can tell the remedy.
[[nodiscard]] std::vector<std::filesystem::path> usual_databases(const std::filesystem::path& home);

/// Whether `path` is a folder, or has the extension or the first bytes of SQLite's files.
[[nodiscard]] bool may_be_database(const std::filesystem::path& path);

/// Returns the JSON of openapi.json's `DatabaseExport`. `path` is the database or a folder of its
/// server, without any symlink: none is followed, so a caller's check of the path holds. The files
/// are copied without a name to the disk of the folder `scratch`, and only `hearth-prober` parses
/// them. Errors: `value_invalid`, `disk_full`, and those of starting that program.
[[nodiscard]] Result<std::string> export_database(const std::filesystem::path& path,
                                                  const std::filesystem::path& scratch);

struct AppleAssets {
  /// The UUIDs of those that are hidden or recently deleted, and the paths of their originals.
  std::vector<std::string> hidden = {};
  std::uint64_t shown = 0;  ///< How many others should have an original in the library.
};

/// The database `file` is copied and parsed as by `export_database`, and the errors are the same.
/// `stopped` is asked at least once a second, and gives `stopping`.
[[nodiscard]] Result<AppleAssets> assets_of_apple_photos(const std::filesystem::path& file,
                                                         const std::filesystem::path& scratch,
                                                         const std::function<bool()>& stopped);

}  // namespace hearth::moving
