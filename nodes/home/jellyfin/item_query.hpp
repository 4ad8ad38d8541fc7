#pragma once
// Translates Jellyfin's queries for items into the library's `Selection`, which decides them.

#include "messages/home/selection.hpp"
#include "nodes/home/jellyfin/item_dto.hpp"

namespace hearth::jellyfin {

/// Kodi asks for a whole library at once.
inline constexpr std::uint32_t answer_items_max = 20'000;

using Types = std::set<home::ItemType>;
using OnItem = media::Library::OnItem;

/// Where a route's items are.
struct Source {
  ItemId parent;        ///< Zero: anywhere.
  Types types;          ///< The request may narrow them.
  ItemId subject = {};  ///< As in `home::ListOptions`.
};

/// Jellyfin's name for the type, in lower case.
[[nodiscard]] std::string_view name_of(home::ItemType type);
[[nodiscard]] Types all_types();

/// Calls `each` for `list.limit` items, and gives the length of the whole list. With `words`, it
/// lists their matches. It fails if a parameter was bad.
Task<std::uint32_t> read_list(const Call& call, home::BrowseItems list, OnItem each,
                              std::string words = {});

/// The same for the items of `source` that pass the request's filters, in its order and its page.
Task<std::uint32_t> find_items(Call& call, Source source, OnItem each);

enum class Shape : std::uint8_t {
  page,
  array,
  entries,  ///< A page of a playlist.
  resumed,  ///< A page in which a film has the id of the cut that was begun.
};

/// Answers with what `find_items` finds.
Task<Answer> send_items(Call& call, Source source, Shape shape = Shape::page);

struct Survey {
  std::size_t total = 0;  ///< The size of a library.
  home::Item pictured;    ///< The newest item whose picture can stand for it, if any.
};

Task<Survey> survey(const Call& call, const Library& library);

}  // namespace hearth::jellyfin
