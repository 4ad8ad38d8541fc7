#include "actors/library/lists/card_files.hpp"

#include "actors/library/lists/whole_film.hpp"
#include "messages/home/views.hpp"

#include <algorithm>
#include <iterator>

namespace hearth::home {

namespace {

void add_other_files(const FilmVersion& version, Slot card, Refs& refs) {
  for (const auto file : version) {
    if (file != card) {
      refs.emplace_back(Ref::Table::entries, file);
    }
  }
}

Refs with_every_file(const LibraryItems& items, Refs cards) {
  for (std::size_t at = 0, count = cards.size(); at < count; ++at) {
    const auto card = cards[at].slot();
    for (const auto& version : items.index().cards().versions(card)) {
      add_other_files(version, card, cards);
    }
  }
  return cards;
}

/// Returns the later part of the film `ref` that has a resume position, or else `ref` itself.
Ref part_being_watched(const LibraryItems& items, Ref ref) {
  const auto parts = ref.is_entry() ? joined_parts(items, ref.slot()) : FilmVersion();
  const auto later = std::ranges::find_if(parts, [&](Slot part) {
    return part != parts.front() && items.marks({Ref::Table::entries, part}).position_ms != 0;
  });
  return later == parts.end() ? ref : Ref(Ref::Table::entries, *later);
}

}  // namespace

std::optional<Refs> files_of_cards(const LibraryItems& items, Ref container, const OpenList& list) {
  const auto id = items.id(container);
  Refs files;
  if (id == view_id(View::resume)) {
    std::ranges::transform(list.sorted(), std::back_inserter(files),
                           [&items](Ref ref) { return part_being_watched(items, ref); });
  } else if (id == view_id(View::films) || id == view_id(View::episodes) ||
             (container.is_group() &&
              items.groups().at(container.slot()).collection == Collection::season)) {
    files = with_every_file(items, list.sorted());
  }
  if (files.empty() || files == list.sorted()) {
    return std::nullopt;
  }
  sort_refs(files, list.source);
  return files;
}

}  // namespace hearth::home
