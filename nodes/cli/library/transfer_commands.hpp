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

/// What to import. Exactly one of `file`, `server` and `reads_nfo` is given.
struct ImportWish {
  std::string file;
  std::string server;  ///< The URL of a Subsonic server.
  std::string user;    ///< At that server, or in the database that `file` is.
  std::string password;
  bool reads_nfo = false;
  std::string person;  ///< Empty: the caller.
  bool is_preview = false;
};

/// Says what to give, and names the databases of Plex and Jellyfin on this computer.
[[nodiscard]] Error missing_import_source();

[[nodiscard]] Result<void> import_personal(const ApiClient& api, const LibraryOptions& options,
                                           const ImportWish& wish);

}  // namespace hearth::cli
