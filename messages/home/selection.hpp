#pragma once

#include "messages/home/film_facts.hpp"
#include "messages/home/list_options.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <variant>

namespace hearth::home {

enum class ItemType : std::uint8_t {
  film,
  episode,
  other_video,  ///< An extra or a clip.
  series,
  season,
  artist,
  album,
  song,
  genre,     ///< Of music.
  playlist,  ///< A photo album is none.
};

/// The orders that only a `Selection` has.
enum class Rank : std::uint8_t {
  name,  ///< Episodes, seasons, and the entries of an album or a playlist go by their numbers.
  rating,
  plays,
  last_play,
};

struct SelectionKey {
  std::variant<SortField, Rank> field;
  bool is_descending = false;
};

/// Selection picks items from a list and orders them. The root stands for the whole library, and a
/// series, an artist or a genre for all that is below it. An item must meet each condition that has
/// any values, and it meets one by having any of them. Turning every key of `order` round gives
/// exactly the reverse list.
struct Selection {
  std::set<ItemType> types = {};  ///< This one is met by nothing while it is empty.
  std::vector<ItemId> ids = {};   ///< Below the root, they also give the order.
  std::set<ItemId> excluded = {};
  std::set<ItemId> albums = {};
  std::set<ItemId> artists = {};  ///< Of a compilation, only their own songs count.
  std::set<ItemId> album_artists = {};
  std::set<ItemId> guest_artists = {};  ///< As `artists`, but on the albums of others.
  std::set<ItemId> genres = {};         ///< Those of music, or see named_ids.hpp.
  std::set<ItemId> people = {};         ///< Actors and directors: see named_ids.hpp.
  std::set<std::string> genre_names = {};
  std::set<std::string> age_ratings = {};
  std::set<std::uint32_t> years = {};
  std::set<std::uint32_t> seasons = {};
  std::optional<bool> is_played = {};  ///< A series or a season is played if all its episodes are.
  std::optional<bool> is_favourite = {};
  std::optional<bool> is_begun = {};
  std::vector<SelectionKey> order = {};  ///< At most `sort_keys_max`.
  ItemId first = {};                     ///< The items before it are left out.
  ItemId middle = {};                    ///< Only it and its two neighbours are left.
};

/// What `Rank::rating` sorts by, out of 100. Zero: there is none.
[[nodiscard]] inline std::uint64_t rating_percent(const FilmCredits& credits) {
  const auto& all = credits.ratings;
  return all.empty() ? 0 : std::uint64_t{all[0].value_tenths} * 10 / std::max(all[0].best, 1U);
}

}  // namespace hearth::home
