#include "actors/library/catalogue/merged_items.hpp"

#include "messages/base/little_endian.hpp"

#include <utility>

namespace hearth::home {

namespace {

/// The low 16 bits of a merged item's key. It is even, so that no release takes it for an inode.
constexpr std::uint64_t merged_tag = 0x4D52;
constexpr std::uint64_t merged_tag_bits = 0xFFFF;

}  // namespace

bool is_merged(const GoneItem& gone) {
  return (gone.trace.key & merged_tag_bits) == merged_tag;
}

std::uint64_t merged_key(const ItemId& survivor) {
  return (get_le<std::uint64_t>(survivor.bytes.data()) & ~merged_tag_bits) | merged_tag;
}

void merge_folder(const std::string& inner, const LibraryPlace& place,
                  const CatalogueMachine& catalogue, const WriteEvent& write) {
  const auto& store = catalogue.store();
  if (store.find(place.folder, place.path) == no_slot) {
    return;  // The scan will find the files at their new place, as after any move.
  }
  auto slots = catalogue.slots_in({inner});
  sort_children_first(slots, store);
  for (const auto slot : slots) {
    auto entry = store.entry(slot);
    const auto id = entry.item.id;
    const auto twin = store.find(
        place.folder, entry.path.empty() ? place.path : join_path(place.path, entry.path));
    // The keys differ if `inner` is a symlink that led elsewhere at the last scan.
    if (twin != no_slot && store.at(twin).disk.key == entry.disk.key) {
      entry.disk.key = merged_key(store.at(twin).id);
      write(ItemChanged{std::move(entry)});
    }
    write(ItemRemoved{id});
  }
}

ItemId survivor_of(const ItemId& id, const CatalogueStore& store) {
  const auto gone = store.gone().find(id);
  if (gone == store.gone().end() || !is_merged(gone->second)) {
    return id;
  }
  for (const auto slot : store.slots()) {
    if (merged_key(store.at(slot).id) == gone->second.trace.key) {
      return store.at(slot).id;
    }
  }
  return id;
}

}  // namespace hearth::home
