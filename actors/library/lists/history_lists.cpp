#include "actors/library/lists/history_lists.hpp"

#include "actors/library/lists/film_marks.hpp"
#include "actors/library/lists/item_context.hpp"
#include "actors/library/lists/marked_lists.hpp"
#include "actors/library/lists/series_progress.hpp"
#include "messages/base/limits.hpp"
#include "messages/home/views.hpp"

#include <range/v3/range/conversion.hpp>
#include <range/v3/view/map.hpp>
#include <range/v3/view/take.hpp>

#include <algorithm>
#include <charconv>
#include <map>
#include <set>
#include <string>
#include <utility>

namespace hearth::home {

namespace {

/// So many of each kind are offered to go on with.
constexpr std::size_t continued_max = 40;
/// A TV saves its queue when a song begins, and counts the song up to four minutes later.
constexpr std::int64_t count_after_save_ms = 300'000;
/// More than a step takes in an envelope.
constexpr std::size_t history_step_bytes = 256;

/// The time for which the queue came from one list.
struct ListUse {
  Ref list;
  std::int64_t from_ms = 0;
  std::int64_t last_ms = 0;   ///< The queue's last save.
  std::int64_t until_ms = 0;  ///< The last moment at which one of its songs can have counted.
};

bool is_music_album(const LibraryItems& items, Ref ref) {
  return ref.is_group() && items.groups().at(ref.slot()).collection == Collection::album &&
         !items.groups().at(ref.slot()).is_audiobook;
}

bool is_any_playlist(const LibraryItems& items, Ref ref) {
  return ref.table() == Ref::Table::playlists ||
         (ref.is_entry() && items.store().at(ref.slot()).is_playlist());
}

/// Each entry for a queue ends the use of one list, and begins that of the next.
std::vector<ListUse> list_uses(const LibraryItems& items) {
  const auto& data = items.view().personal();
  std::vector<ListUse> uses;
  std::int64_t from_ms = INT64_MAX;
  const auto end = [&](const PlayQueue& queue, std::int64_t at_ms) {
    const auto list = queue.list.is_zero() ? std::nullopt : items.find(queue.list);
    if (list && (is_any_playlist(items, *list) || is_music_album(items, *list))) {
      uses.push_back({*list, std::min(from_ms, queue.changed_at_ms), queue.changed_at_ms,
                      std::min(at_ms, queue.changed_at_ms + count_after_save_ms)});
    }
    from_ms = at_ms;
  };
  for (const auto& entry : data.history().entries()) {
    if (entry.step.kind == HistoryKind::queue) {
      end(entry.queue, entry.step.at_ms);
    }
  }
  end(data.queue(), INT64_MAX);
  return uses;
}

/// What keeps a place of its own is offered by itself.
bool is_queue_left_in_song(const LibraryItems& items) {
  const auto& queue = items.view().personal().queue();
  const auto song = queue.index < queue.items.size() && (queue.index != 0 || queue.position_ms != 0)
                        ? items.find(queue.items[queue.index])
                        : std::nullopt;
  return song && items.is_media(*song) && items.store().at(song->slot()).kind == ItemKind::audio &&
         !items.store().at(song->slot()).is_audiobook && items.marks(*song).position_ms == 0;
}

Refs by_last_use(const LibraryItems& items, const Refs& begun, const Refs& next,
                 const Refs& albums) {
  std::map<Ref, std::int64_t> used_at;
  const auto use = [&used_at](Ref ref, std::int64_t at_ms) {
    used_at[ref] = std::max(used_at[ref], at_ms);
  };
  for (const auto file : begun | ranges::views::take(continued_max)) {
    use(file, items.marks(file).played_at_ms);
  }
  for (const auto episode : next | ranges::views::take(continued_max)) {
    const auto series = series_holding(items.groups(), items.groups().group_of(episode.slot()));
    use(episode, progress_in(items, series).played_at_ms);
  }
  const auto uses = list_uses(items);
  for (const auto& each : uses) {
    use(each.list, each.last_ms);
  }
  for (const auto album : albums | ranges::views::take(continued_max)) {
    PersonalMarks plays;
    add_plays_of_tracks(items, album.slot(), plays);
    const auto has_played_it = [&](const ListUse& each) {
      return each.list != album && each.from_ms <= plays.played_at_ms &&
             plays.played_at_ms < each.until_ms && is_any_playlist(items, each.list);
    };
    if (is_music_album(items, album) && std::ranges::none_of(uses, has_played_it)) {
      use(album, plays.played_at_ms);
    }
  }
  if (is_queue_left_in_song(items)) {
    use({Ref::Table::views, static_cast<Slot>(View::queue)},
        items.view().personal().queue().changed_at_ms);
  }
  auto refs = used_at | ranges::views::keys | ranges::to<Refs>();
  std::ranges::stable_sort(refs, std::greater(), [&used_at](Ref ref) { return used_at.at(ref); });
  return refs;
}

/// The id by which the caller knows `id`, or zero if they do not see it.
ItemId id_for_caller(const LibraryItems& items, const ItemId& id) {
  const auto ref = id.is_zero() ? std::nullopt : items.find(id);
  return ref ? items.id(listed_for_marks(items, *ref)) : ItemId{};
}

}  // namespace

std::optional<HistoryStep> shown_step(const LibraryItems& items, HistoryStep step) {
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
  std::size_t to_skip = 0;  // The cursor counts the steps that were shown.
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
    const auto step = shown_step(items, entry->step);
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

OpenList open_continue_list(const LibraryItems& items) {
  const auto open = [&items](View view) {
    return open_list(items, {Ref(Ref::Table::views, static_cast<Slot>(view))});
  };
  const auto begun = open(View::resume);
  const auto next = open(View::next_up);
  const auto albums = open(View::played_albums);
  OpenList list{.source = {}, .cached = {}, .name = begun.name + " continued", .is_sequence = true};
  list.source.candidates = [&items, begun, next, albums] {
    return by_last_use(items, begun.sorted(), next.sorted(), albums.sorted());
  };
  list.source.prepare = [begun, next, albums](WorkBudget& budget) {
    return begun.advance(budget) && next.advance(budget) && albums.advance(budget);
  };
  list.cached = items.index().lists().containers.get(list.name);
  return list;
}

}  // namespace hearth::home
