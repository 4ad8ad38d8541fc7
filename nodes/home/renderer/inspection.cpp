#include "nodes/home/renderer/inspection.hpp"

#include "nodes/home/media/library.hpp"
#include "nodes/home/renderer/player_errors.hpp"

#include <utility>
#include <vector>

namespace hearth::renderer {

namespace {

/// Gives whether the entry is shown. Its item is dropped unless it is one of `to_describe`.
Task<bool> inspect_entry(media::Library library, ItemId id, const IdSet& to_describe,
                         Inspection& seen) {
  auto item = co_await library.show(id).result();
  if (is_outage(item)) {
    co_return item.error();
  }
  const bool is_shown = item && item.value().kind != home::ItemKind::container;
  if (!is_shown) {
    seen.hidden.insert(id);
  } else if (to_describe.contains(id)) {
    seen.described.emplace(id, std::move(item.value()));
  }
  co_return is_shown;
}

}  // namespace

Task<Inspection> inspect(const ListenerSource& output, const Listener& viewer, const IdSet& ids,
                         IdSet to_describe) {
  const auto source = output.view_of(viewer);
  const media::Library library(*source, viewer.home);
  const std::vector<ItemId> asked(ids.begin(), ids.end());
  Inspection seen;
  const auto ask = [&](std::size_t at) {
    return inspect_entry(library, asked[at], to_describe, seen);
  };
  // A queue has thousands of entries, and at a gateway each question takes a round trip.
  constexpr std::size_t questions_max = 32;
  co_await all<bool>(asked.size(), ask, questions_max);
  co_return seen;
}

}  // namespace hearth::renderer
