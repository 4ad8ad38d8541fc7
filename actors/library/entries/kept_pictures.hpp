#pragma once
// Kept pictures are the posters and backdrops that the home stores in its data folder, not beside
// the video. A video names them in tags that no caller sees. See docs/dev/formats/outside.md.

#include "actors/library/entries/slot.hpp"
#include "messages/home/item.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace hearth::home {

/// `cover` is the poster of a film, or the still of an episode.
enum class KeptPicture : std::uint8_t { cover, backdrop, series_poster, season_poster };

[[nodiscard]] std::string kept_picture_tag(KeptPicture kind);

/// The id under which the `kind` picture of `video` is served, or zero if there is none.
[[nodiscard]] ItemId kept_picture_id(const CatalogueStore& store, Slot video, KeptPicture kind);

[[nodiscard]] bool has_kept_pictures(const Item& stored);

/// Removes the internal "kept:" tags. A video without its own cover gets the downloaded one.
void hide_kept_pictures(Item& video, bool has_own_cover);

struct FoundPicture {
  Item item;  ///< A video's downloaded poster or backdrop, described as an image item.
  ItemId video;
  std::string path;  ///< The image file, relative to the home's folder for downloaded artwork.
};

/// Finds a downloaded poster or backdrop by a current or former id, if `scope` includes its video.
[[nodiscard]] std::optional<FoundPicture> find_kept_picture(const CatalogueStore& store,
                                                            const LibraryScope& scope,
                                                            const ItemId& id);

}  // namespace hearth::home
