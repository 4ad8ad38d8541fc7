#include "actors/library/lists/marked_lists.hpp"

#include "actors/library/entries/film_files.hpp"
#include "actors/library/entries/list_key.hpp"
#include "actors/library/lists/film_marks.hpp"
#include "actors/library/lists/song_choices.hpp"
#include "actors/library/marks/cleared_plays.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace hearth::home {

namespace {

/// Returns the number by which the list `view` sorts an item with these `marks`, highest first.
/// Zero means that the item is not in the list.
std::int64_t mark_rank(View view, const PersonalMarks& marks) {
  switch (view) {
    case View::favourites:
    case View::favourite_albums: return marks.favourite_at_ms;
    case View::most_played:
    case View::most_played_albums: return marks.play_count;
    // A play may have no date. Adding 1 keeps its album in the list.
    case View::played_albums: return marks.play_count == 0 ? 0 : marks.played_at_ms + 1;
    case View::rated: return marks.is_rated ? 1 : 0;  // `rated_source` sorts by the stars.
    case View::rated_albums: return marks.rating;
    case View::resume: return marks.position_ms == 0 ? 0 : marks.played_at_ms;
    default: return marks.played_at_ms;
  }
}

/// Finds the item that stands for the marked `id` in the list `view`. A deleted item is found only
/// in an export, or if it is a media file and the favourites are to show missing files.
std::optional<Ref> find_marked(const LibraryItems& items, const ItemId& id, View view,
                               Missing missing) {
  const auto gone = missing == Missing::hidden ? std::nullopt : items.find_missing(id);
  const bool is_listed =
      gone && (missing == Missing::exported ||
               (view == View::favourites && items.view().known()->at(gone->slot()).is_media()));
  return is_listed ? gone : items.find(id);
}

/// Whether `ref` still refers to an item that the list `view` may hold, whatever its marks are. Of
/// the files that share the marks of a film, only the file that represents the film may be listed.
bool is_markable(const LibraryItems& items, Ref ref, View view, Missing missing) {
  switch (ref.table()) {
    case Ref::Table::entries: return items.index().has(ref) && listed_for_marks(items, ref) == ref;
    // A group that has become empty leaves an unused slot, whose collection is `folder`.
    case Ref::Table::groups: return items.groups().at(ref.slot()).collection != Collection::folder;
    case Ref::Table::playlists:
      // No check is needed: a change of playlists drops every cached list that holds a playlist.
      return true;
    case Ref::Table::missing:
      return missing != Missing::hidden && items.view().known() != nullptr &&
             items.view().known()->is_used(ref.slot()) &&
             find_marked(items, items.id(ref), view, missing) == ref;
    case Ref::Table::views: break;
  }
  return false;
}

/// Defines a list of the items whose `mark_rank` is not zero. The candidates come from the ids that
/// the account has marked, so building the list does not read the whole library.
ListSource marks_source(const LibraryItems& items, View view, Missing missing) {
  // Updating the groups touches cached lists, so it must happen before this list is read.
  const auto& groups = items.groups();
  const auto candidates = [&items, &groups, view, missing] {
    Refs refs;
    for (const auto& [id, marks] : items.view().personal().marks()) {
      const auto ref =
          mark_rank(view, marks) == 0 ? std::nullopt : find_marked(items, id, view, missing);
      // Skip favourites and ratings under an album's former id: they will move to its current id.
      if (ref &&
          (!ref->is_group() || groups.at(ref->slot()).id == id || groups.find(id) == no_slot)) {
        refs.push_back(listed_for_marks(items, *ref));
      }
    }
    std::ranges::sort(refs);
    refs.erase(std::unique(refs.begin(), refs.end()), refs.end());
    return refs;
  };
  const auto contains = [&items, view, missing](Ref ref) {
    if (!is_markable(items, ref, view, missing)) {
      return false;
    }
    auto marks = items.marks(ref);
    // The history omits what was played before "Clear history". But an export reads the resume
    // positions from this list, so an item with a position stays in an export.
    if (view == View::history && (missing != Missing::exported || marks.position_ms == 0)) {
      marks.played_at_ms = shown_play_time(items.view().personal(), marks.played_at_ms);
    }
    return mark_rank(view, marks) != 0;
  };
  const auto key_of = [&items, view](Ref ref) {
    return ListKey().time(mark_rank(view, items.marks(ref))).descending().then(items.id(ref));
  };
  return {candidates, contains, key_of};
}

/// Adds to `refs` the files that have a rating in their tags, and none from the caller.
Refs with_rated_by_tags(const LibraryItems& items, Refs refs) {
  for (const auto ref : refs_below(Ref::Table::entries, items.store().slot_count())) {
    if (items.store().at(ref.slot()).rating != 0 && !items.marks(ref).is_rated) {
      refs.push_back(ref);
    }
  }
  return refs;
}

/// Lists rated items, most stars first. When the user's data is being exported, ratings in file
/// tags are left out, and the user's own ratings of zero stars are included.
ListSource rated_source(const LibraryItems& items, Missing missing) {
  auto source = marks_source(items, View::rated, missing);
  if (missing != Missing::exported) {
    source.candidates = [&items, own = source.candidates] {
      return with_rated_by_tags(items, own());
    };
    source.contains = [&items, missing](Ref ref) {
      return is_markable(items, ref, View::rated, missing) && stars_of(items, ref) != 0;
    };
  }
  source.key = [&items](Ref ref) {
    return ListKey().number(stars_of(items, ref)).descending().then(items.id(ref));
  };
  return source;
}

/// Defines a list of albums. An album's favourite flag and rating are marks on the album itself,
/// but its plays include the plays of its tracks.
ListSource marked_albums_source(const LibraryItems& items, View view) {
  const auto marks_of = [&items, view](Ref album) {
    auto marks = items.marks(album);
    if (view == View::played_albums || view == View::most_played_albums) {
      add_plays_of_tracks(items, album.slot(), marks);
    }
    // After "Clear history", an album counts as recently played only once it is played again.
    if (view == View::played_albums && marks.played_at_ms == 0 &&
        history_cleared_at(items.view().personal()) != 0) {
      marks.play_count = 0;
    }
    return marks;
  };
  const auto& groups = items.groups();
  const auto contains = [&groups, view, marks_of](Ref ref) {
    return ref.is_group() && groups.at(ref.slot()).collection == Collection::album &&
           mark_rank(view, marks_of(ref)) != 0;
  };
  const auto key_of = [&items, view, marks_of](Ref ref) {
    const auto marks = marks_of(ref);
    ListKey key;
    key.time(mark_rank(view, marks));
    key.time(view == View::most_played_albums ? marks.played_at_ms : 0);
    return key.descending().then(items.id(ref));
  };
  return {[&groups] { return refs_below(Ref::Table::groups, groups.slot_count()); }, contains,
          key_of};
}

}  // namespace

bool is_marked_view(View view) {
  return (view >= View::favourites && view <= View::resume) || view == View::rated ||
         (view >= View::played_albums && view <= View::rated_albums);
}

ListSource marked_source(const LibraryItems& items, View view, Missing missing) {
  if (view >= View::played_albums && view <= View::rated_albums) {
    return marked_albums_source(items, view);
  }
  return view == View::rated ? rated_source(items, missing) : marks_source(items, view, missing);
}

OpenList kept_list(const LibraryItems& items, std::string_view name, ListSource source) {
  static_cast<void>(items.groups());  // As in `marks_source`, the groups are updated first.
  auto whole_name = to_text(items.view().account()).append(name);
  auto cached = items.index().lists().marked.get(whole_name);
  return {std::move(source), std::move(cached), std::move(whole_name)};
}

OpenList watched_episodes(const LibraryItems& items) {
  auto source = marks_source(items, View::most_played, Missing::hidden);
  source.contains = [&items, is_played = source.contains](Ref ref) {
    return ref.is_entry() && film_facts(items.store().at(ref.slot())).role == VideoRole::episode &&
           is_played(ref);
  };
  return kept_list(items, "watched episodes", std::move(source));
}

ListSource derived_source(const OpenList& basis, std::function<Refs(const Refs&)> derive) {
  ListSource source;
  source.candidates = [basis, from = std::move(derive)] { return from(basis.sorted()); };
  source.prepare = [basis](WorkBudget& budget) { return basis.advance(budget); };
  return source;
}

void add_plays_of_tracks(const LibraryItems& items, Slot album, PersonalMarks& sum) {
  if (items.view().personal().marks().empty()) {
    return;
  }
  for (const auto track : items.groups().files(album)) {
    if (const auto own = items.marks({Ref::Table::entries, track}); own.play_count != 0) {
      sum.play_count += std::min(own.play_count, UINT32_MAX - sum.play_count);
      sum.played_at_ms = std::max(sum.played_at_ms, own.played_at_ms);
    }
  }
  sum.played_at_ms = shown_play_time(items.view().personal(), sum.played_at_ms);
}

}  // namespace hearth::home
