#include "nodes/home/scan/used_sidecars.hpp"

#include "actors/library/entries/scan_scope.hpp"
#include "nodes/home/scan/cue_files.hpp"
#include "nodes/home/scan/descriptions.hpp"

#include <utility>

namespace hearth::home {

std::vector<std::string> take_other_files(FolderListing& listing) {
  std::vector<std::string> others;
  for (auto& name : std::exchange(listing.files, {})) {
    const auto* type = media_type_of(name);
    const bool is_item = type != nullptr && type->prober != Prober::subtitle;
    (is_item ? listing.files : others).push_back(std::move(name));
  }
  return others;
}

void UsedSidecars::note(const FoundFile& file) {
  has_songs_ = has_songs_ || file.type->prober == Prober::tags;
  if (file.sidecars) {
    paths_.insert(file.sidecars->subtitle_paths.begin(), file.sidecars->subtitle_paths.end());
  }
  if (file.descriptions) {
    paths_.insert(file.descriptions->paths.begin(), file.descriptions->paths.end());
  }
}

void UsedSidecars::count_unused(const std::string& folder, const std::vector<std::string>& names,
                                PassedOver& passed) {
  // A sheet is read only when a song changes, and the episodes of a series come after its folder.
  // So these two are judged by their place.
  const bool has_songs = std::exchange(has_songs_, false);
  for (const auto& name : names) {
    const bool is_used = paths_.erase(join_path(folder, name)) != 0 ||
                         (has_songs && is_cue_name(name)) || is_series_nfo(name);
    if (!is_used) {
      ++(media_type_of(name) == nullptr ? passed.not_media : passed.subtitle);
    }
  }
}

}  // namespace hearth::home
