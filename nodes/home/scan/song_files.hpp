#pragma once
// What the names around a song say: its lyrics file, and whether it is part of an audiobook.

#include "nodes/home/scan/sidecars.hpp"

#include <map>
#include <string>
#include <string_view>

namespace hearth::home {

[[nodiscard]] bool is_song_name(std::string_view name);
[[nodiscard]] bool is_lyrics_name(std::string_view name);

/// LyricsFiles finds the lyrics beside the songs of one folder: "Song.lrc", or else "Song.txt".
class LyricsFiles {
 public:
  /// `folder` and `disk` outlive it.
  LyricsFiles(const std::string& folder, const FolderListing& listing, const SidecarDisk& disk);

  /// The path, or an empty one. It asks the disk only about a file whose name fits.
  [[nodiscard]] std::string of(std::string_view song_name) const;

 private:
  const std::string& folder_;
  const SidecarDisk& disk_;
  std::map<std::string, std::string> names_;  ///< By the name in lower case.
};

/// Whether a genre or a release type has a word for audiobooks.
[[nodiscard]] bool names_audiobooks(std::string_view text);
/// Whether the file is an M4B, or lies below a folder such as "Audiobooks". `path` is absolute.
[[nodiscard]] bool is_audiobook_path(std::string_view path);

}  // namespace hearth::home
