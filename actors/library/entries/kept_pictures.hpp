#pragma once
// The pictures of a film or a series that the home keeps in its data folder, and not beside the
// video. A stored video names them in tags that no caller sees. docs/dev/formats/outside.md has
// more.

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

/// The id under which that picture of `video` is shown and served. Zero: it has none.
[[nodiscard]] ItemId kept_picture_id(const CatalogueStore& store, Slot video, KeptPicture kind);

[[nodiscard]] bool has_kept_pictures(const Item& stored);

/// Takes the tags out of an item that is about to be shown, and gives it their cover if it has
/// none.
void hide_kept_pictures(Item& video, bool has_own_cover);

struct FoundPicture {
  Item item;  ///< An image.
  ItemId video;
  std::string path;  ///< Below the folder of kept pictures.
};

/// Nothing unless `id` is a `kept_picture_id` of a video in `scope`.
[[nodiscard]] std::optional<FoundPicture> find_kept_picture(const CatalogueStore& store,
                                                            const LibraryScope& scope,
                                                            const ItemId& id);

}  // namespace hearth::home
