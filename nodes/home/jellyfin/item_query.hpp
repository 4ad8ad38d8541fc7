#pragma once
// Answers Jellyfin's queries for items from the library's lists.

#include "nodes/home/jellyfin/call.hpp"

namespace hearth::jellyfin {

/// Kodi asks for a whole library at once.
inline constexpr std::uint32_t answer_items_max = 20'000;
/// The most items that are read for a filter or an order which the library does not have itself.
inline constexpr std::uint32_t scanned_items_max = 200'000;

/// One of the library's lists.
struct Source {
  ItemId parent;
  /// How many levels of containers lie between `parent` and the wanted items.
  unsigned depth = 0;
  /// The type of all those items in lower case, or nothing if they differ.
  std::string_view type = {};
  ItemId subject = {};      ///< As in `home::ListOptions`.
  bool only_music = false;  ///< Likewise.
};

using Sources = std::vector<Source>;

/// Whether items must have or lack a mark: "isplayed", "isfavorite" or "isresumable".
[[nodiscard]] std::optional<bool> wanted_mark(Parameters& in, std::string_view mark);

/// Calls `each` for the items of `sources` that pass the request's filters, in its order and within
/// its page, and then `done` with the number of all that pass. An error answers the call instead.
void find_items(const CallPtr& call, Sources sources, Call::OnItem each,
                std::function<void(std::size_t total)> done);

enum class Shape : std::uint8_t { page, array };

/// Answers with what `find_items` finds.
void send_items(const CallPtr& call, Sources sources, Shape shape = Shape::page);

}  // namespace hearth::jellyfin
