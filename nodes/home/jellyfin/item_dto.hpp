#pragma once
// An item as Jellyfin's BaseItemDto.

#include "messages/home/views.hpp"
#include "nodes/home/jellyfin/call.hpp"

namespace hearth::jellyfin {

/// A view that apps show as one of the server's libraries.
struct Library {
  home::View view;
  const char* name;
  const char* collection_type;
};

inline constexpr std::array libraries{
    Library{home::View::films, "Films", "movies"},
    Library{home::View::series, "Series", "tvshows"},
    Library{home::View::albums, "Music", "music"},
    Library{home::View::playlists, "Playlists", "playlists"},
};

/// Null for any other id.
[[nodiscard]] const Library* library_with(const ItemId& id);

/// The long parts of an item, which a list has only if the app names them in `fields`.
struct Parts {
  bool sources = true;
  bool streams = true;
  bool people = true;
  bool chapters = true;

  [[nodiscard]] static Parts named(const Words& fields);
};

/// Such as "Movie". It is empty for what apps are not shown, such as photos and folders.
[[nodiscard]] std::string_view type_of(const home::Item& item);
[[nodiscard]] std::string_view media_type_of(const home::Item& item);
[[nodiscard]] bool is_played(const home::Item& item);
/// The file whose thumbnail is the "primary" or "backdrop" picture, or zero.
[[nodiscard]] ItemId picture_of(const home::Item& item, std::string_view type);
/// Apps cache a picture by its tag. It is empty if there is no picture.
[[nodiscard]] std::string picture_tag(const home::Item& item, const ItemId& picture);

/// A genre of music is an item of the library, and one of films has only its name.
[[nodiscard]] ItemId genre_id(std::string_view name, bool is_of_music);
/// Whether it is the id of an actor, a genre of films or a year, for which there is no item.
[[nodiscard]] bool is_only_named(const ItemId& id);
/// The key in the app's store which says that it has created a playlist.
[[nodiscard]] std::string creation_key(const ItemId& playlist);
[[nodiscard]] bool may_delete(const App& app, const home::Item& item);
/// Which of its pictures an item lends to its library. A library's tile is wide.
[[nodiscard]] const char* tile_type(const home::Item& item);
/// The cast, and then the directors.
[[nodiscard]] std::vector<home::CastMember> people_of(const home::Item& item);

[[nodiscard]] std::string date_text(std::int64_t unix_ms);
/// The members that every kind of item has.
[[nodiscard]] Json named_dto(const App& app, const ItemId& id, std::string_view name,
                             std::string_view type);
[[nodiscard]] Json library_dto(const App& app, const Library& library, std::size_t total,
                               const home::Item& pictured);
[[nodiscard]] Json user_data_dto(const App& app, const home::Item& item);
[[nodiscard]] Json item_dto(const App& app, const home::Item& item, const Parts& parts = {});
/// A query result that holds all of `items`.
[[nodiscard]] Json page_dto(const Json& items);

}  // namespace hearth::jellyfin
