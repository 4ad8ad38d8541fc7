#pragma once

#include "messages/base/ids.hpp"
#include "messages/home/list_form.hpp"
#include "messages/home/views.hpp"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace hearth::home {

inline constexpr std::size_t sort_keys_max = 4;
inline constexpr std::size_t within_max = 16;

/// Numbers travel on the wire: append only.
enum class SortField : std::uint8_t {
  title = 0,
  artist = 1,
  album = 2,
  genre = 3,
  track = 4,  ///< Disc, then track.
  date = 5,   ///< When it was taken, else its year.
  added = 6,
  duration = 7,
  size = 8,
  kind = 9,
};

struct SortKey {
  SortField field = SortField::title;
  bool is_descending = false;
  friend bool operator==(const SortKey&, const SortKey&) = default;
};

/// FilmFilter narrows a list of films, series or episodes. Names are compared without their case.
struct FilmFilter {
  bool is_unwatched = false;
  std::string genre = {};
  std::string collection = {};
  /// The `stable_hash` of an actor's or director's name.
  std::uint64_t person = 0;
  /// The sort name begins with the first, is not before the second, and is before the third. These
  /// three narrow any list.
  std::string name_start = {};
  std::string name_from = {};
  std::string name_below = {};
  friend bool operator==(const FilmFilter&, const FilmFilter&) = default;
};

struct Selection;

/// Options of a listing or a search.
struct ListOptions {
  std::uint32_t offset = 0;        ///< Items to skip. Only without a cursor.
  std::vector<SortKey> sort = {};  ///< Empty: the order of the list itself.
  bool counts = false;             ///< Whether `ItemsPage::total` is wanted.
  /// Playlists and the favourites also list their missing files.
  bool with_missing = false;
  /// Every personal list has its missing items, and `ItemContext::file_name` is a path.
  bool for_export = false;
  /// A search without `sort` gives its best matches first, and forgives a typo if nothing matches.
  bool ranks = false;
  /// What the view is about: the model of a `mix`, the item whose `top` songs or `extras` are
  /// wanted, or the genre of `tracks` and `songs`. Zero: the whole library.
  ItemId subject = {};
  // At most one of `subject` and these two is set, because they travel in one field: see `like_of`.
  bool only_music = false;          ///< A view leaves out films, photos and photo albums.
  bool only_photo_folders = false;  ///< The view `photos` lists the folders that have any.
  std::uint32_t seed = 0;           ///< Each one draws another `mix`.
  /// `within` only filters the list: its albums have the ids that they have in the caller's whole
  /// scope.
  bool only_filters = false;
  FilmFilter filter = {};  ///< See `FilmContext::has_filter`.
  bool shuffles = false;   ///< The order is drawn from `seed`.
  /// The view `resume` is that of the start screen: see `open_continue_list`.
  bool continues = false;
  bool lists_history = false;  ///< The answer is a page of `ItemsPage::history`.
  ItemId history_of = {};      ///< Only the steps of this item. Zero: all.
  ListForm form = {};
  /// It takes the place of `sort`. It does not travel, so only the home's own process can ask this.
  std::shared_ptr<const Selection> selection = {};
  friend bool operator==(const ListOptions&, const ListOptions&) = default;
};

/// The value of `like` on the wire and in the JSON API. The two flags take the form of ids of
/// views.
[[nodiscard]] inline ItemId like_of(const ListOptions& options) {
  if (options.only_music) {
    return view_id(View::songs);
  }
  return options.only_photo_folders ? view_id(View::photos) : options.subject;
}

/// The reverse of `like_of`.
inline void set_like(ListOptions& options, const ItemId& like) {
  options.only_music = like == view_id(View::songs);
  options.only_photo_folders = like == view_id(View::photos);
  options.subject = options.only_music || options.only_photo_folders ? ItemId{} : like;
}

}  // namespace hearth::home
