#include "actors/library/changes/inheritance.hpp"

#include "actors/library/marks/entry_origins.hpp"
#include "messages/home/personal_changed.hpp"

#include <range/v3/view/reverse.hpp>

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

namespace hearth::home {

namespace {

/// Merges the favourite, rating, plays and position of a replaced file into those of its
/// replacement `heir`. The latest position wins. On a tie, one with a play wins, then the further.
PersonalMarks marks_after(const Succession& succession, const Heir& heir) {
  const auto& own = heir.own_marks;
  const auto inherited = marks_for_heir(succession.marks, succession, heir);
  auto marks = own;
  merge_marks(marks, inherited,
              succession.adds_plays ? std::uint64_t{own.play_count} + inherited.play_count
                                    : std::max(own.play_count, inherited.play_count));
  marks.position_ms =
      std::ranges::max(own, inherited, {}, [](const PersonalMarks& each) {
        return std::tuple(each.played_at_ms, each.play_count != 0, each.position_ms);
      }).position_ms;
  return marks;
}

std::int64_t stamped_at_ms(const PersonalData& data, MarkAspect aspect, const ItemId& id) {
  const auto* stamp = data.stamps().find(aspect, id);
  return stamp == nullptr ? 0 : stamp->at_ms;
}

/// Gives `to` the times of `from`'s last rating and other changes, so older offline changes lose.
void pass_stamps(const PersonalData& data, const ItemId& from, const ItemId& to,
                 PersonalChanged& event) {
  for (const auto aspect :
       {MarkAspect::favourite, MarkAspect::rating, MarkAspect::position, MarkAspect::watched}) {
    if (stamped_at_ms(data, aspect, from) > stamped_at_ms(data, aspect, to) &&
        event.stamps.size() < change_stamps_max) {
      event.stamps.emplace_back(*data.stamps().find(aspect, from)).subject = to;
    }
  }
}

PersonalChanged passing_of_marks(const AccountId& account, Succession succession,
                                 const PersonalData& data) {
  PersonalChanged event{account};
  std::vector<MarkedItem> changed{{succession.former, {}}};
  succession.marks = data.marks_of(succession.former);
  succession.heirs.resize(std::min(succession.heirs.size(), playlist_items_max - 1));
  for (auto& heir : succession.heirs) {
    heir.own_marks = data.marks_of(heir.id);
    heir.favoured_at_ms = std::max(stamped_at_ms(data, MarkAspect::favourite, heir.id),
                                   stamped_at_ms(data, MarkAspect::favourite, succession.former));
    pass_stamps(data, succession.former, heir.id, event);
    // The items with personal data are limited in number. One new file reuses the old one's quota.
    const auto added = changed.size() - 1;
    if (const auto marks = marks_after(succession, heir);
        marks != PersonalMarks{} &&
        (added == 0 || data.marks().size() + added <= personal_items_max)) {
      changed.push_back({heir.id, marks});
    }
  }
  event.what = MarksReplaced{std::move(changed), std::move(succession)};
  return event;
}

/// Divides personal data (marks) when a replaced file returns: returns what its replacement `heir`
/// keeps, and updates `former`, the returned file's share. A favourite or rating that was set
/// meanwhile applies to both. A song's new plays go to `former` alone.
///
/// For example, a film is replaced by two parts, and the user stops 10:00 into the second, which
/// begins at 50:00. When the film returns, it gets 60:00, and the part keeps its position.
PersonalMarks divide_marks(const Succession& succession, const Heir& heir, const PersonalData& data,
                           PersonalMarks& former) {
  const auto then = marks_after(succession, heir);
  const auto now = data.marks_of(heir.id);
  auto own = heir.own_marks;
  if (now.favourite_at_ms != then.favourite_at_ms ||
      stamped_at_ms(data, MarkAspect::favourite, heir.id) > heir.favoured_at_ms) {
    former.favourite_at_ms = own.favourite_at_ms = now.favourite_at_ms;
  }
  if (now.rating != then.rating || now.is_rated != then.is_rated) {
    former.rating = own.rating = now.rating;
    former.is_rated = own.is_rated = now.is_rated;
  }
  if (now.is_hidden != then.is_hidden) {
    former.is_hidden = own.is_hidden = now.is_hidden;
  }
  if (std::tie(now.play_count, now.played_at_ms, now.position_ms) ==
      std::tie(then.play_count, then.played_at_ms, then.position_ms)) {
    return own;
  }
  if (succession.adds_plays) {
    own.play_count = std::min(own.play_count, now.play_count);
    former.play_count = now.play_count - own.play_count;
  } else {
    // The returning file takes over a changed play count. An increase counts only if this
    // replacement contains the file's end: finishing a film's first part is not watching the film.
    if (now.play_count < then.play_count ||
        (now.play_count > then.play_count && heir.cut_at_ms == 0)) {
      former.play_count = now.play_count;
    }
    std::tie(own.play_count, own.played_at_ms, own.position_ms) =
        std::tie(now.play_count, now.played_at_ms, now.position_ms);
  }
  if (succession.heirs.size() == 1 || now.played_at_ms >= former.played_at_ms) {
    const auto reached_ms = now.position_ms == 0 && now.play_count > former.play_count
                                ? heir.cut_at_ms
                                : now.position_ms;
    const auto at_ms = reached_ms == 0 ? 0 : static_cast<std::int64_t>(reached_ms) - heir.start_ms;
    const bool is_outside =
        at_ms < 0 || (heir.goes_on && std::cmp_greater_equal(at_ms, succession.length_ms));
    former.position_ms = is_outside ? 0 : static_cast<std::uint64_t>(at_ms);
    former.played_at_ms = now.played_at_ms;
  }
  return own;
}

PersonalChanged return_of_marks(const AccountId& account, const Succession& succession,
                                const PersonalData& data) {
  PersonalChanged event{account};
  std::vector<MarkedItem> changed;
  auto returned = succession.marks;
  for (const auto& heir : succession.heirs) {
    changed.push_back({heir.id, divide_marks(succession, heir, data, returned)});
    pass_stamps(data, heir.id, succession.former, event);
  }
  // A file that is back on disk may have been played before the scan ended, so keep those plays.
  auto marks = data.marks_of(succession.former);
  merge_marks(marks, returned,
              succession.adds_plays ? std::uint64_t{marks.play_count} + returned.play_count
                                    : std::max(marks.play_count, returned.play_count));
  changed.push_back({succession.former, marks});
  event.what = MarksReplaced{std::move(changed), {succession.former}};
  return event;
}

/// Returns the file replacement `first` and the later ones that touch its new files, directly or
/// indirectly, keyed by revision. They must all be undone, newest first, to undo `first`.
std::map<std::uint64_t, Succession> with_later_ones(const Succession& first,
                                                    const SuccessionTable& table) {
  std::map<std::uint64_t, Succession> by_revision{{first.revision, first}};
  for (const auto& [revision, each] : by_revision) {  // The loop also visits the entries it adds.
    std::vector<const Succession*> others;
    for (const auto& heir : each.heirs) {
      const auto mixed = table.to(heir.id);
      others.insert(others.end(), mixed.begin(), mixed.end());
      others.push_back(table.find(heir.id));
    }
    for (const auto* other : others) {
      if (other != nullptr && other->revision > revision) {
        by_revision.try_emplace(other->revision, *other);
      }
    }
  }
  return by_revision;
}

Playlist without_entries(Playlist playlist) {
  playlist.items.clear();
  playlist.origins.clear();
  return playlist;
}

void append_entry(Playlist& playlist, const ItemId& id, const EntryOrigin& origin) {
  playlist.items.push_back(id);
  set_origin(playlist, playlist.items.size() - 1, origin);
}

/// Calls `edited` on each playlist and logs the result, unless that is nullopt or grows too large.
void edit_playlists(const AccountId& account, PersonalLog& log, const auto& edited) {
  const auto& data = log.of(account);
  for (auto at = data.playlists().begin(); at != data.playlists().end();) {
    const auto& before = at++->second;
    const std::optional<Playlist> after = edited(before);
    if (after &&
        (after->items.size() <= before.items.size() ||
         data.check({.what = ReplaceEntries{before.id, after->items}, .id = {before.id.bytes}}))) {
      log.add({.account = account, .what = PlaylistFollowed{*after}});
    }
  }
}

/// Returns the playlist with its entries split or merged as their files were. Returns nullopt if
/// none is affected, or if it mirrors a playlist file, which keeps one entry for each line.
std::optional<Playlist> with_reshaped_entries(const Playlist& before,
                                              const Successions& successions,
                                              std::uint64_t revision) {
  const auto is_reshaped = [&successions](const ItemId& id) {
    const auto found = successions.find(id);
    return found != successions.end() &&
           (found->second.heirs.size() > 1 || found->second.heirs.front().is_merged);
  };
  if (!before.locations.empty() || std::ranges::none_of(before.items, is_reshaped)) {
    return std::nullopt;
  }
  auto after = without_entries(before);
  for (const auto& [id, at] : with_heirs(before.items, successions)) {
    auto origin = origin_at(before, at);
    if (const auto found = successions.find(before.items[at]); found != successions.end()) {
      origin = origin_after(origin, {found->first, id, kind_of_relink(found->second)}, revision);
      // An entry that was merged from several files cannot be restored to one of them.
      origin.former = found->second.heirs.front().is_merged ? ItemId{} : origin.former;
    }
    append_entry(after, id, origin);
  }
  return after;
}

std::optional<Playlist> with_returned_entries(const Playlist& before,
                                              const std::set<ItemId>& formers,
                                              const SuccessionTable& table) {
  // Follows an entry's chain of replacements to the first file that is back. Zero if none is.
  const auto way_back = [&](const EntryOrigin& origin) {
    const auto* step = table.find(origin.former);
    while (step != nullptr && !formers.contains(step->former)) {
      step = step->heirs.size() == 1 ? table.find(step->heirs.front().id, step->revision) : nullptr;
    }
    return step == nullptr ? ItemId{} : step->former;
  };
  if (std::ranges::all_of(before.origins, &ItemId::is_zero, way_back)) {
    return std::nullopt;
  }
  auto after = without_entries(before);
  for (std::size_t at = 0; at < before.items.size(); ++at) {
    const auto origin = origin_at(before, at);
    const auto id = way_back(origin);
    const bool is_later_piece = at != 0 && before.locations.empty() &&
                                origin.former == origin_at(before, at - 1).former &&
                                before.items[at] != before.items[at - 1];
    if (id.is_zero()) {
      append_entry(after, before.items[at], origin);
    } else if (!is_later_piece) {
      append_entry(after, id, id == origin.former ? EntryOrigin{} : origin);
    }
  }
  return after;
}

}  // namespace

PersonalMarks marks_for_heir(PersonalMarks marks, const Succession& succession, const Heir& heir) {
  auto reached_ms = marks.position_ms;
  // The replacement continues past the old file's end, so a finished play becomes a position.
  if (heir.goes_on && marks.play_count != 0) {
    reached_ms = reached_ms == 0 ? succession.length_ms : reached_ms;
    marks.play_count = 0;
  }
  const auto at_ms = reached_ms == 0 ? 0 : static_cast<std::int64_t>(reached_ms) + heir.start_ms;
  const bool is_passed = heir.cut_at_ms != 0 && std::cmp_greater_equal(at_ms, heir.cut_at_ms);
  marks.position_ms = is_passed || at_ms < 0 ? 0 : static_cast<std::uint64_t>(at_ms);
  // A split book's later files inherit only the position, or one favourite would become a hundred.
  if (succession.is_book && heir.start_ms < 0) {
    marks = {.played_at_ms = marks.played_at_ms, .position_ms = marks.position_ms};
  } else if (is_passed && !succession.is_book) {
    marks.play_count = std::max(marks.play_count, 1U);
  }
  if (succession.heirs.size() > 1 && marks.play_count == 0 && marks.position_ms == 0) {
    marks.played_at_ms = 0;
  }
  return marks;
}

void pass_to_heirs(const LibraryView& view, const Successions& successions, PersonalLog& log) {
  const auto& account = view.account();
  ItemsRelinked relinked;
  for (const auto& [former, succession] : successions) {
    auto event = passing_of_marks(account, succession, log.of(account));
    auto& recorded = std::get<MarksReplaced>(event.what).succession;
    recorded.revision = log.of(account).revision() + 1;
    if (const auto& described = view.known()->at(view.known()->find(former));
        described.is_media() && described.folder == TextId::empty) {
      recorded = {};  // An imported item has no file that could return, so keep no undo.
    }
    log.add(event);
    const auto is_awaited = [&view](const Heir& heir) {
      return view.store().find(heir.id) == no_slot;
    };
    relinked.relinks.push_back({former, std::ranges::min(succession.heirs, {}, is_awaited).id,
                                kind_of_relink(succession)});
  }
  if (!successions.empty()) {
    edit_playlists(account, log, [&](const Playlist& each) {
      return with_reshaped_entries(each, successions, log.of(account).revision());
    });
    log.add({.account = account, .what = std::move(relinked)});
  }
}

std::vector<ItemId> take_back(const AccountId& account, const std::set<ItemId>& formers,
                              PersonalLog& log) {
  const auto& data = log.of(account);
  if (!formers.empty()) {
    edit_playlists(account, log, [&](const Playlist& each) {
      return with_returned_entries(each, formers, data.successions());
    });
  }
  std::vector<ItemId> changed;
  for (const auto& former : formers) {
    const auto* first = data.successions().find(former);
    if (first == nullptr) {
      continue;
    }
    // Undo this file's replacement and later related ones, newest first, then redo the later ones.
    const auto undone = with_later_ones(*first, data.successions());
    // Leave ratings and plays with the new files if the account could exceed its limit on items.
    if (data.marks().size() + undone.size() > personal_items_max) {
      continue;
    }
    for (const auto& [revision, each] : undone | ranges::views::reverse) {
      const auto event = return_of_marks(account, each, data);
      std::ranges::copy(items_marked_by(event), std::back_inserter(changed));
      log.add(event);
    }
    for (const auto& [revision, each] : undone) {
      if (each.former != former) {
        log.add(passing_of_marks(account, each, data));
      }
    }
  }
  return changed;
}

}  // namespace hearth::home
