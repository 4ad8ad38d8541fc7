#pragma once
// What the names around a song say: its lyrics file, and whether it is part of an audiobook.

#include "actors/library/names/audiobook_names.hpp"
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

/// Takes an audiobook's series from its movement, if no tag names one. Apple's Books shows that.
void name_book_series(TextTags& tags);

}  // namespace hearth::home
