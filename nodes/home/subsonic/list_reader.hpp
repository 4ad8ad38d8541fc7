#pragma once
// Reads the home's lists a page at a time. An error answers the call, and `done` is not called.

#include "messages/home/list_options.hpp"
#include "nodes/home/subsonic/call.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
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
using Done = std::function<void()>;

/// The positions that `window` selects when `spans` are put end to end.
[[nodiscard]] Spans slice(const Spans& spans, Span window);

/// The question for the first page of `span`.
[[nodiscard]] home::LibraryQuestion page_question(const Call& call, const Listing& listing,
                                                  Span span);

/// Calls `each` for the items of `spans`, in order.
void read_list(const CallPtr& call, Listing listing, Spans spans, Call::OnItem each, Done done);

/// Asks several questions at a time. `each` gets the index of a question and its answer, in any
/// order. A question about a missing item gets an empty page.
void ask_each(const CallPtr& call, std::vector<home::LibraryQuestion> questions,
              std::function<void(std::size_t, const home::ItemsPage&)> each, Done done);

}  // namespace hearth::subsonic
