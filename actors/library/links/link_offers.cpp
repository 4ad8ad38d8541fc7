#include "actors/library/links/link_offers.hpp"

#include "actors/library/entries/item_trace.hpp"
#include "actors/library/links/given_files.hpp"
#include "actors/library/names/stable_hash.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

Slot folder_in_place_of(const ItemId& gone, const CatalogueStore& store) {
  const auto found = store.gone().find(gone);
  if (found == store.gone().end()) {
    return no_slot;
  }
  const auto& trace = found->second.trace;
  if (trace.content != 0 || trace.key == 0 || is_inode_key(trace.key)) {
    return no_slot;
  }
  for (const auto slot : store.slots()) {
    if (store.at(slot).is_folder() && trace_of(store, slot).place == trace.place) {
      return slot;
    }
  }
  return no_slot;
}

LinkDoubts with_withheld(LinkDoubts doubts, std::vector<Slot> withheld, const ItemId& item,
                         const CatalogueStore& store) {
  std::ranges::sort(withheld, {}, [&](Slot file) {
    return std::pair(store.at(file).id != item, store.at(file).id);
  });
  std::uint64_t digest = 0;
  for (const auto file : withheld) {
    digest = stable_hash(digest, static_cast<std::int64_t>(content_of(store, file).fingerprint));
    auto& named =
        doubts.withheld.size() < withheld_examples_max ? doubts.withheld : doubts.more_withheld;
    named.push_back(store.at(file).id);
  }
  doubts.more_withheld.resize(std::min(doubts.more_withheld.size(), more_withheld_max));
  doubts.withheld_count = static_cast<std::uint32_t>(withheld.size());
  doubts.digest = doubts == LinkDoubts{} ? 0 : static_cast<std::uint32_t>(digest >> 32U) | 1U;
  return doubts;
}

}  // namespace hearth::home
