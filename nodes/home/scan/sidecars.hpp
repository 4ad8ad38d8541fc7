#pragma once
// The files that belong to the media beside them: covers, posters and subtitles.

#include "messages/home/item_details.hpp"

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// The names in one folder, sorted.
struct FolderListing {
  std::vector<std::string> files;
  std::vector<std::string> folders;
};

/// How sidecars are looked up. All paths are in the media folder.
struct SidecarDisk {
  std::function<FolderListing(const std::string& path)> list;
  std::function<bool(const std::string& path)> is_usable;  ///< A readable file that is not empty.
};

struct FilmSidecars {
  std::string poster;
  std::vector<std::string> subtitle_paths;  ///< As in `CatalogueEntry`. Of a song: its lyrics file.
  std::vector<Subtitle> subtitles;
  std::vector<Subtitle> vobsubs;  ///< What the name of each says about its tracks.
};

/// The path of the best cover in `folder` or in its artwork folder. Empty: there is none.
[[nodiscard]] std::string find_cover(const std::string& folder, const FolderListing& listing,
                                     const SidecarDisk& disk);

/// The posters and subtitles of the films in `folder`, by `film_key`.
[[nodiscard]] std::map<std::string, FilmSidecars> find_film_sidecars(const std::string& folder,
                                                                     const FolderListing& listing,
                                                                     const SidecarDisk& disk);
[[nodiscard]] std::string film_key(std::string_view name);

[[nodiscard]] bool is_film_name(std::string_view name);
[[nodiscard]] bool is_photo_name(std::string_view name);
[[nodiscard]] bool is_cover_path(std::string_view path);
/// Whether a folder such as "CD 2" or "Season 1" uses the cover of the folder above.
[[nodiscard]] bool is_disc_folder(std::string_view name);
[[nodiscard]] bool is_artwork_folder(std::string_view name);
[[nodiscard]] bool is_subtitle_folder(std::string_view name);

}  // namespace hearth::home
