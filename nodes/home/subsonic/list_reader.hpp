#pragma once
// Reads the home's lists within a call's music folders, and within the limits of an answer.

#include "messages/home/list_options.hpp"
#include "nodes/home/subsonic/call.hpp"
#include "nodes/home/subsonic/entities.hpp"

#include <cstdint>
#include <limits>
#include <string>
#include <vector>

namespace hearth::subsonic {

/// An answer with more songs or albums than this is refused.
inline constexpr std::uint32_t answer_entries_max = 50'000;
/// The limit for lists that take little room in an answer, such as artists.
inline constexpr std::uint32_t short_entries_max = 250'000;

/// One of the home's lists. An unknown parent gives an empty list. Matches come best first,
/// unless there is a `sort`.
struct Listing {
  ItemId parent;
  std::vector<home::SortKey> sort = {};
  std::string query = {};  ///< If not empty, only the matches are listed.
  std::uint32_t entries_max = answer_entries_max;
  ItemId subject = {};  ///< As in `home::ListOptions`.
  std::uint32_t seed = 0;
  home::ListForm form = {};
};

/// Consecutive positions in a list. By default, the whole list.
struct Span {
  std::uint32_t offset = 0;
  std::uint32_t count = std::numeric_limits<std::uint32_t>::max();
  friend bool operator==(const Span&, const Span&) = default;
};

using Spans = std::vector<Span>;

/// The positions that `window` selects when `spans` are put end to end.
[[nodiscard]] Spans slice(const Spans& spans, Span window);

/// The first page of `span`. Here, an unknown parent is an error.
Task<home::ItemsPage> read_page(const Call& call, const Listing& listing, Span span);

/// Calls `each` for the items of `spans`, in order. Returns the revision of the last page.
Task<std::uint64_t> read_list(Call& call, Listing listing, media::Library::OnItem each,
                              Spans spans = {Span{}});

/// The items of `spans` as elements that are named `member`.
Task<ElementList> describe_list(Call& call, const Listing& listing, std::string_view member,
                                Describe describe, const Spans& spans = {Span{}});

}  // namespace hearth::subsonic
