#pragma once
// Translates Jellyfin's queries for items into the library's `Selection`, which decides them.

#include "messages/home/selection.hpp"
#include "nodes/home/jellyfin/item_dto.hpp"

namespace hearth::jellyfin {

/// Kodi asks for a whole library at once.
inline constexpr std::uint32_t answer_items_max = 20'000;

using Types = std::set<home::ItemType>;
using OnTotal = std::function<void(std::size_t total)>;

/// Where a route's items are.
struct Source {
  ItemId parent;        ///< Zero: anywhere.
  Types types;          ///< The request may narrow them.
  ItemId subject = {};  ///< As in `home::ListOptions`.
};

/// Jellyfin's name for the type, in lower case.
[[nodiscard]] std::string_view name_of(home::ItemType type);
[[nodiscard]] Types all_types();

/// Calls `each` for `list.limit` items, which may take several pages, and then `done` with the
/// length of the whole list. With `words`, it lists their matches. An error answers the call.
void read_list(const CallPtr& call, home::BrowseItems list, const Call::OnItem& each,
               const OnTotal& done, const std::string& words = {});

/// The same for the items of `source` that pass the request's filters, in its order and its page.
void find_items(const CallPtr& call, const Source& source, const Call::OnItem& each,
                const OnTotal& done);

enum class Shape : std::uint8_t {
  page,
  array,
  entries,  ///< A page of a playlist.
  resumed,  ///< A page in which a film has the id of the cut that was begun.
};

/// Answers with what `find_items` finds.
void send_items(const CallPtr& call, const Source& source, Shape shape = Shape::page);

/// Finds the size of a library, and the newest item whose picture can stand for it, if any.
void survey(const CallPtr& call, const Library& library,
            const std::function<void(std::size_t total, const home::Item& pictured)>& then);

}  // namespace hearth::jellyfin
