#pragma once
// Which media files another program hides, where that depends on what a file is. Most photos are
// judged by their name. For any other file the prober has to tell, and the catalogue then remembers
// the verdict under `FoundFile::sidecars_stamp`.

#include "nodes/home/scan/exclusions.hpp"
#include "nodes/home/scan/folder_walk.hpp"

#include <optional>
#include <string_view>

namespace hearth::home {

/// HiddenMedia applies the exclusion files for music and photos to the files of one folder.
class HiddenMedia {
 public:
  /// All must outlive it. `root` is the media folder.
  HiddenMedia(std::string_view root, const Exclusions& exclusions, const FolderListing& listing)
      : root_(root), exclusions_(exclusions), listing_(listing) {}

  /// Notes in `file` which of them apply. Returns whether it is hidden without a look at its
  /// content.
  [[nodiscard]] bool mark(FoundFile& file);

 private:
  [[nodiscard]] bool may_be_artwork(const FoundFile& file);

  std::string_view root_;
  const Exclusions& exclusions_;
  const FolderListing& listing_;
  std::optional<bool> has_music_or_films_;
};

/// Whether the JSON file that has been read for `file` says that it is deleted or locked. In the
/// bin or the locked folder, that is assumed unless a JSON file of its own can be read.
[[nodiscard]] bool is_hidden_by_takeout(const FoundFile& file, std::string_view media_folder);
/// Whether an exclusion file hides what `file` has turned out to be.
[[nodiscard]] bool is_excluded(const FoundFile& file, const FileProbed& probed);
/// The stable word for a file that is hidden.
[[nodiscard]] std::string_view reason_for_hiding(const FoundFile& file);

}  // namespace hearth::home
