#include "nodes/home/scan/folder_walk.hpp"

namespace hearth::home {

std::string FoundFile::cover(bool is_video) const {
  if (type->prober == Prober::picture || type->prober == Prober::playlist) {
    return {};
  }
  if (!is_video || !descriptions) {
    return sidecars && !sidecars->poster.empty() ? sidecars->poster : folder->cover;
  }
  // The cover of a folder would make all its videos look alike. A "-thumb" is no upright poster.
  const auto& own = sidecars->poster;
  const bool takes_cover = descriptions->is_alone && !folder->cover.empty() &&
                           (own.empty() || film_key(own).ends_with("-thumb"));
  return takes_cover ? folder->cover : own;
}

std::string extension_of_cover(std::string_view path) {
  const auto* type = media_type_of(path);
  return type == nullptr ? std::string{} : std::string{type->extension};
}

}  // namespace hearth::home
