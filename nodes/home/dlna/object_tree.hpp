#pragma once
// The tree that devices browse: fixed menus, with the library's views and folders below them.

#include "actors/client/home_views.hpp"
#include "messages/home/views.hpp"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::dlna {

/// Each is one bit, so that an `unsigned` holds a set of them.
enum ObjectClass : unsigned {
  folder_class = 1U << 0U,
  artist_class = 1U << 1U,
  album_class = 1U << 2U,
  genre_class = 1U << 3U,
  playlist_class = 1U << 4U,
  track_class = 1U << 5U,
  film_class = 1U << 6U,
  photo_class = 1U << 7U,
};
inline constexpr unsigned file_classes = track_class | film_class | photo_class;
inline constexpr unsigned all_classes = 0xFF;

struct ClassInfo {
  ObjectClass bit;
  std::string_view name;
  std::string_view section;  ///< It holds every object of the class.
};

inline constexpr std::array object_classes{
    ClassInfo{folder_class, "object.container.storageFolder", "folders"},
    ClassInfo{artist_class, "object.container.person.musicArtist", "artists"},
    ClassInfo{album_class, "object.container.album.musicAlbum", "albums"},
    ClassInfo{genre_class, "object.container.genre.musicGenre", "genres"},
    ClassInfo{playlist_class, "object.container.playlistContainer", "playlists"},
    ClassInfo{track_class, "object.item.audioItem.musicTrack", "tracks"},
    ClassInfo{film_class, "object.item.videoItem.movie", "films"},
    ClassInfo{photo_class, "object.item.imageItem.photo", "photos"}};

[[nodiscard]] const ClassInfo& class_of(const home::Item& item);

/// A fixed container of one home: a menu, a view, or the top of the folders.
struct Section {
  std::string_view name;
  std::string_view title;
  std::string_view parent;
  std::optional<home::View> view = {};
  /// A search below it covers all objects of these classes. Zero: it visits the children.
  unsigned classes = 0;
  bool is_listed = true;  ///< If not, only searches and fixed ids lead to it.
};

using Homes = std::vector<client::HomeView>;

/// The first 16 hexadecimal digits of a home's id.
[[nodiscard]] std::string home_tag(const NodeId& home);

/// ObjectId is a place in the tree. Its text is HOME.SECTION.ITEM.ITEM..., so a track has one
/// id and one parent for each list that shows it. The text of the root is "0".
struct ObjectId {
  NodeId home = {};                        ///< Zero: the root above several homes.
  bool is_only_home = false;               ///< Then the home's menu is the root.
  std::string_view section_name = "home";  ///< Points to static text.
  std::vector<ItemId> path = {};
  /// How often the item occurs earlier in its playlist. Unless it is zero, the text ends in
  /// "-REPEAT". `child` passes it on.
  std::uint16_t repeat = 0;

  /// Also accepts the fixed ids that Microsoft and Samsung devices use. Errors: `item_unknown`.
  [[nodiscard]] static Result<ObjectId> parse(std::string_view text, const Homes& homes);
  [[nodiscard]] std::string text() const;

  [[nodiscard]] const Section& section() const;
  [[nodiscard]] bool is_folder_tree() const { return section_name == "folders"; }
  [[nodiscard]] bool is_menu() const { return !section().view && !is_folder_tree(); }
  [[nodiscard]] bool may_be_playlist() const {
    return path.size() == 1 && (section_name == "playlists" || section_name == "favourites");
  }
  /// The item or view of the library that it stands for. Not for menus.
  [[nodiscard]] ItemId item() const;

  [[nodiscard]] ObjectId in_section(std::string_view name) const {
    return {home, is_only_home, name};
  }
  [[nodiscard]] ObjectId child(const home::Item& item) const;
  [[nodiscard]] std::vector<ObjectId> menu_entries(const Homes& homes,
                                                   bool with_personal = true) const;
  /// `item` is the object itself.
  [[nodiscard]] std::string parent_text(const home::Item& item) const;
};

}  // namespace hearth::dlna
