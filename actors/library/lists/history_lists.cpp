#include "actors/library/lists/history_lists.hpp"

#include "actors/library/lists/film_marks.hpp"
#include "actors/library/lists/item_context.hpp"
#include "actors/library/lists/marked_lists.hpp"
#include "actors/library/lists/music_filter.hpp"
#include "actors/library/lists/series_progress.hpp"
#include "actors/library/marks/cleared_plays.hpp"
#include "messages/base/limits.hpp"
#include "messages/home/views.hpp"

#include <range/v3/range/conversion.hpp>
#include <range/v3/view/map.hpp>

#include <algorithm>
#include <charconv>
#include <map>
#include <set>
#include <string>
#include <utility>

namespace hearth::home {

namespace {

/// An upper bound on the encoded size of one history entry in a reply.
constexpr std::size_t history_step_bytes = 256;

/// When each item was last played, in Unix milliseconds. It orders the list of things to continue.
using Uses = std::map<Ref, std::int64_t>;

bool is_song(const LibraryItems& items, Ref ref) {
  return items.is_media(ref) && items.store().at(ref.slot()).kind == ItemKind::audio &&
         !items.store().at(ref.slot()).is_audiobook;
}

/// Whether the play queue stopped past its start, at a song with no resume position of its own. An
/// item that has such a position is offered for resuming in place of the queue.
bool is_queue_left_in_song(const LibraryItems& items) {
  const auto& queue = items.view().personal().queue();
  const auto song = queue.index < queue.items.size() && (queue.index != 0 || queue.position_ms != 0)
                        ? items.find(queue.items[queue.index])
                        : std::nullopt;
  return song && is_song(items, *song) && items.marks(*song).position_ms == 0;
}

/// The audiobook files that the caller has played, the most recently played first.
OpenList played_book_files(const LibraryItems& items) {
  auto source = marked_source(items, View::history, Missing::hidden);
  source.contains = [&items](Ref ref) {  // A book is continued also after a cleared history.
    return ref.is_entry() && items.index().has(ref) && items.store().at(ref.slot()).is_audiobook &&
           items.marks(ref).played_at_ms != 0;
  };
  return kept_list(items, "played book files", std::move(source));
}

/// Offers an audiobook's next file for continuing, if the user finished the file that they played
/// last. It adds nothing if the user has hidden `book`, or if a file has a resume position.
void add_next_file(const LibraryItems& items, Ref book, Uses& uses) {
  const auto list = open_list(items, {book});
  const auto& files = list.sorted();
  PersonalMarks last;
  std::size_t next = 0;
  for (std::size_t at = 0; at < files.size(); ++at) {
    const auto marks = items.marks(files[at]);
    if (marks.position_ms != 0) {
      return;
    }
    if (marks.played_at_ms >= last.played_at_ms) {
      last = marks;
      next = at + 1;
    }
  }
  if (last.play_count != 0 && next < files.size() && !items.marks(book).is_hidden) {
    uses[files[next]] = last.played_at_ms;
  }
}

Uses unfinished_works(const LibraryItems& items, const Refs& begun, const Refs& next_episodes,
                      const Refs& book_files) {
  Uses uses;
  for (const auto file : begun) {
    if (!is_song(items, file)) {
      uses[file] = items.marks(file).played_at_ms;
    }
  }
  for (const auto episode : next_episodes) {
    const auto series = series_holding(items.groups(), items.groups().group_of(episode.slot()));
    uses[episode] = std::max(uses[episode], progress_in(items, series).played_at_ms);
  }
  std::set<Slot> books{no_slot};
  for (const auto file : book_files) {
    if (const auto book = book_of(items, items.id(file)); books.insert(book).second) {
      add_next_file(items, {Ref::Table::groups, book}, uses);
    }
  }
  return uses;
}

Uses started_music(const LibraryItems& items, const Refs& begun) {
  const auto& data = items.view().personal();
  Uses uses;
  const auto use = [&](const ItemId& id, std::int64_t at_ms) {
    const auto list = id.is_zero() ? std::nullopt : items.find(id);
    if (list && is_list_of_music(items, *list) && !items.marks(*list).is_hidden &&
        !is_photo_album(items, *list)) {
      uses[*list] = std::max(uses[*list], at_ms);
    }
  };
  for (const auto& entry : data.history().entries()) {
    if (starts_queue(entry) && is_for_device(items, entry) && !is_cleared(items, entry)) {
      const bool goes_on = items.view().tv().is_zero() && entry.step.list == data.queue().list;
      use(entry.step.list, goes_on ? data.queue().changed_at_ms : entry.step.at_ms);
    }
  }
  if (is_queue_left_in_song(items)) {
    uses[{Ref::Table::views, static_cast<Slot>(View::queue)}] = data.queue().changed_at_ms;
  }
  for (const auto file : begun) {
    if (is_song(items, file)) {
      uses[file] = items.marks(file).played_at_ms;
    }
  }
  return uses;
}

Refs by_last_use(const Uses& uses) {
  auto refs = uses | ranges::views::keys | ranges::to<Refs>();
  std::ranges::stable_sort(refs, std::greater(), [&uses](Ref ref) { return uses.at(ref); });
  return refs;
}

/// Returns the id under which lists show the item `id`, or zero if the caller does not see it.
ItemId id_for_caller(const LibraryItems& items, const ItemId& id) {
  const auto ref = id.is_zero() ? std::nullopt : items.find(id);
  return ref ? items.id(listed_for_marks(items, *ref)) : ItemId{};
}

}  // namespace

bool is_any_playlist(const LibraryItems& items, Ref ref) {
  return ref.table() == Ref::Table::playlists ||
         (ref.is_entry() && items.store().at(ref.slot()).is_playlist());
}

bool is_list_of_music(const LibraryItems& items, Ref ref) {
  return is_any_playlist(items, ref) ||
         (ref.is_group() && items.groups().at(ref.slot()).collection == Collection::album &&
          !items.groups().at(ref.slot()).is_audiobook);
}

bool is_for_device(const LibraryItems& items, const HistoryEntry& entry) {
  return items.view().tv().is_zero() || entry.tv == items.view().tv();
}

bool starts_queue(const HistoryEntry& entry) {
  return entry.step.kind == HistoryKind::queue ||
         (entry.step.kind == HistoryKind::start && entry.marks.empty());
}

bool is_cleared(const LibraryItems& items, const HistoryEntry& entry) {
  return entry.step.at_ms < history_cleared_at(items.view().personal());
}

std::optional<HistoryStep> shown_step(const LibraryItems& items, const HistoryEntry& entry) {
  if (!is_for_device(items, entry)) {
    return std::nullopt;
  }
  auto step = entry.step;
  step.kind = starts_queue(entry) ? HistoryKind::queue : step.kind;
  for (auto* id : {&step.item, &step.list, &step.file}) {
    *id = id_for_caller(items, *id);
  }
  step.position_ms = step.file.is_zero() ? 0 : step.position_ms;
  return step.item.is_zero() ? std::nullopt : std::optional(step);
}

Result<ItemsPage> history_page(const LibraryItems& items, const BrowseItems& query) {
  if (query.limit < 1 || query.limit > limits::page_items_max) {
    return Error{ErrorCode::value_invalid, "limit must be 1 to 500"};
  }
  std::size_t to_skip = 0;  // The cursor counts the history entries of earlier pages.
  const auto* cursor_end = query.cursor.data() + query.cursor.size();
  if (std::from_chars(query.cursor.data(), cursor_end, to_skip).ptr != cursor_end) {
    return Error{ErrorCode::cursor_invalid, "this cursor was never given"};
  }
  const auto& only = query.options.history_of;
  const auto& entries = items.view().personal().history().entries();
  ItemDescriber describer(items, query.options.for_export);
  ItemsPage page;
  std::set<ItemId> described{ItemId{}};
  std::size_t bytes = 0;
  std::size_t seen = 0;
  for (auto entry = entries.rbegin(); entry != entries.rend(); ++entry) {
    const auto step = is_cleared(items, *entry) ? std::nullopt : shown_step(items, *entry);
    if (!step || (!only.is_zero() && step->item != id_for_caller(items, only)) ||
        seen++ < to_skip) {
      continue;
    }
    const auto known = page.items.size();
    bytes += history_step_bytes;
    for (const auto& id : {step->item, step->list, step->file}) {
      if (const auto ref = described.insert(id).second ? items.find(id) : std::nullopt) {
        bytes += encoded_bytes_max(page.items.emplace_back(describer.describe(*ref)));
      }
    }
    const bool is_full = page.history.size() == query.limit || bytes > limits::list_bytes_max ||
                         page.items.size() > limits::page_items_max;
    if (is_full) {
      page.items.resize(known);
      page.next = page.history.empty() ? std::to_string(seen) : std::to_string(seen - 1);
      break;
    }
    page.history.push_back(*step);
  }
  return page;
}

OpenList open_continue_list(const LibraryItems& items, bool only_music) {
  const auto open = [&items](View view) {
    return open_list(items, {Ref(Ref::Table::views, static_cast<Slot>(view))});
  };
  const auto begun = open(View::resume);
  const auto next = open(View::next_up);
  const auto books = played_book_files(items);
  const auto name =
      begun.name + (only_music ? " music " : " continued ") + to_text(items.view().tv());
  OpenList list{.source = {}, .cached = {}, .name = name, .is_sequence = true};
  list.source.candidates = [&items, begun, next, books, only_music] {
    Refs refs;
    if (!only_music) {
      refs = by_last_use(unfinished_works(items, begun.sorted(), next.sorted(), books.sorted()));
    }
    const auto music = by_last_use(started_music(items, begun.sorted()));
    refs.insert(refs.end(), music.begin(), music.end());
    return refs;
  };
  list.source.prepare = [begun, next, books](WorkBudget& budget) {
    return begun.advance(budget) && next.advance(budget) && books.advance(budget);
  };
  list.cached = items.index().lists().containers.get(list.name);
  return list;
}

}  // namespace hearth::home
