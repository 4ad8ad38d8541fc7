#pragma once
// A file of personal data on its way to a home. It may be far larger than a request, so it is
// divided as text, and only one piece at a time becomes a tree.

#include "messages/base/result.hpp"
#include "nodes/common/client/api_client.hpp"

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::cli {

struct ImportCounts {
  std::size_t playlists = 0;
  std::size_t marks = 0;
  std::size_t items = 0;  ///< The marks, and the entries of the playlists and of the queue.
};

/// Returns the file as valid JSON in UTF-8, in whatever encoding an editor has saved it. The
/// Library.xml of iTunes is converted.
/// Errors: those of `read_file`, and `value_invalid`.
[[nodiscard]] Result<std::string> read_import_file(const std::string& file);

/// Returns such a text for `user` from the database of Plex or Jellyfin at `path`, and adds to
/// `notes`. `user` may be empty if there is only one. Errors: those of `export_database`.
[[nodiscard]] Result<std::string> read_import_database(const std::string& path,
                                                       const std::string& user,
                                                       std::vector<std::string>& notes);

/// Calls `send` with pieces of such a `text` that fit a request, playlists first. Errors: the first
/// one of `send`, and `value_invalid` for more items than a home keeps or for one huge item.
[[nodiscard]] Result<ImportCounts> send_in_pieces(
    std::string_view text, const std::function<Result<void>(const Json&)>& send);

}  // namespace hearth::cli
