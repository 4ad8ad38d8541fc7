#include "actors/library/lists/music_filter.hpp"

#include "actors/library/entries/film_files.hpp"
#include "messages/home/views.hpp"

#include <algorithm>

namespace hearth::home {

namespace {

bool group_has_music(const LibraryItems& items, Slot slot) {
  const auto& group = items.groups().at(slot);
  if (group.collection == Collection::album) {
    return !group.is_audiobook;
  }
  return std::ranges::any_of(
      group.albums, [&items](const auto& album) { return group_has_music(items, album.first); });
}

bool counts_as_music(const LibraryItems& items, Ref ref) {
  if (ref.is_group()) {
    return group_has_music(items, ref.slot());
  }
  if (items.is_media(ref)) {
    const auto& file = items.store().at(ref.slot());
    return file.kind == ItemKind::audio && !file.is_audiobook;
  }
  return !is_photo_album(items, ref);
}

}  // namespace

bool is_photo_album(const LibraryItems& items, Ref ref) {
  if (ref.table() != Ref::Table::playlists) {
    return false;
  }
  // Entries outside the caller's scope count too, or a photo album could pass as a music playlist.
  // If all files are missing, what the home remembers of them decides.
  for (const auto* store : {&items.store(), items.view().known()}) {
    bool has_slide = false;
    for (const auto& id : items.playlist(ref).items) {
      const auto slot = store == nullptr ? no_slot : store->find(id);
      if (slot == no_slot) {
        continue;
      }
      const auto& file = store->at(slot);
      if (file.kind != ItemKind::image && film_facts(file).role != VideoRole::clip) {
        return false;
      }
      has_slide = true;
    }
    if (has_slide) {
      return true;
    }
  }
  return false;
}

bool asks_for_music(const ListChoice& choice) {
  const auto view = static_cast<View>(choice.container.slot());
  return choice.only_music && choice.container.table() == Ref::Table::views &&
         choice.container != Ref::root() && view != View::mix && view != View::top;
}

OpenList open_music_list(const LibraryItems& items, const ListChoice& choice) {
  auto unfiltered = choice;
  unfiltered.only_music = false;
  const auto whole = open_list(items, unfiltered);
  auto list = whole;
  list.source.contains = {};
  list.source.candidates = [&items, whole] {
    auto refs = whole.sorted();
    std::erase_if(refs, [&items](Ref ref) { return !counts_as_music(items, ref); });
    return refs;
  };
  list.name.append(" music");
  list.cached = items.index().lists().containers.get(list.name);
  // The music-only list copies the unfiltered list's order, as re-sorting after each play is slow.
  list.source.prepare = [whole, cached = list.cached,
                         music = list.source.candidates](WorkBudget& budget) {
    const bool is_ready = whole.advance(budget);
    if (is_ready && (!cached->is_sorted() || cached->backlog() != 0)) {
      cached->assume_sorted(music());
    }
    return is_ready;
  };
  return list;
}

}  // namespace hearth::home
