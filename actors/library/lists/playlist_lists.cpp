#include "actors/library/lists/playlist_lists.hpp"

#include "actors/library/catalogue/library_scan.hpp"
#include "actors/library/entries/list_key.hpp"
#include "actors/library/entries/scan_scope.hpp"
#include "actors/library/lists/followed_files.hpp"
#include "actors/library/lists/marked_lists.hpp"
#include "actors/library/lists/smart_lists.hpp"
#include "actors/library/marks/entry_origins.hpp"
#include "actors/library/marks/smart_rules.hpp"
#include "messages/home/views.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace hearth::home {

namespace {

const Refs& all_playlist_files(const LibraryItems& items) {
  const auto& store = items.store();
  const auto files =
      items.index().entries(store, [&store](Slot slot) { return store.at(slot).is_playlist(); });
  return items.index().lists().views.get("playlist files")->members(files);
}

std::optional<SmartQuery> smart_query_of(const LibraryItems& items, Ref playlist) {
  const auto& caller = items.view().account();
  if (playlist.is_entry()) {
    const auto& file = items.store().at(playlist.slot());
    return is_smart_file(items.store(), file) ? std::optional(smart_file_query(file, caller))
                                              : std::nullopt;
  }
  const auto& stored = items.playlist(playlist);
  const auto* foreign = items.foreign(playlist);
  if (stored.rules.empty()) {
    return std::nullopt;
  }
  return SmartQuery{stored.id, stored.rules, foreign != nullptr ? foreign->account : caller};
}

/// Returns a smart playlist's songs. A song that was only guessed to replace a lost file inherits
/// its ratings, plays and playlist entries. If the rules read those, a share link omits the song
/// until the owner approves the link again.
std::vector<ItemId> approved_songs(const LibraryItems& items, const SmartQuery& query) {
  const auto& view = items.view();
  auto songs = SmartLists::of(items).songs(view, query);
  const auto is_guessed = [&view](const ItemId& id) {
    return view.personal().successions().has_guessed(id, view.approved().personal) ||
           view.followed_files().successions().has_guessed(id, view.approved().files);
  };
  if (view.approved().personal != LinkApproval{}.personal &&
      std::ranges::any_of(songs, is_guessed)) {
    if (const auto rules = parse_smart_rules(query.rules);
        !rules || rules.value().is_personal || !rules.value().references.empty()) {
      std::erase_if(songs, is_guessed);
    }
  }
  return songs;
}

std::vector<ItemId> approved_entries(const Playlist& playlist, std::uint64_t revision) {
  auto entries = playlist.items;
  for (std::size_t at = 0; at < entries.size(); ++at) {
    entries[at] = origin_at(playlist, at).guessed_at > revision ? ItemId{} : entries[at];
  }
  return entries;
}

Refs playlist_entries(const LibraryItems& items, Ref playlist, bool with_missing) {
  if (const auto query = smart_query_of(items, playlist)) {
    return items.files_among(approved_songs(items, *query));
  }
  // The missing and imported entries of another person's playlist are private.
  auto entries = playlist.is_entry()
                     ? entries_of_file(items, playlist.slot(), with_missing)
                     : items.files_among(approved_entries(items.playlist(playlist),
                                                          items.view().approved().personal),
                                         with_missing && items.foreign(playlist) == nullptr);
  std::erase_if(entries,
                [&](Ref ref) { return ref.is_entry() && !items.view().gives(ref.slot()); });
  return entries;
}

bool is_playlist_shown(const LibraryItems& items, Ref playlist) {
  return !items.view().is_narrowed() || !playlist_entries(items, playlist, false).empty();
}

Refs stored_playlists(const LibraryItems& items, bool with_foreign) {
  const auto& view = items.view();
  return refs_below(
      Ref::Table::playlists,
      view.personal().playlists().size() + (with_foreign ? view.foreign_playlists().size() : 0));
}

std::uint64_t with_id_in(std::uint64_t digest, const ItemId& id) {
  return (digest ^ (digest >> 29U) ^ id_hash(id.view())) * 0x9E3779B97F4A7C15U + 1;
}

bool is_playlist_ref(const LibraryItems& items, Ref ref) {
  return ref.table() == Ref::Table::playlists ||
         (ref.is_entry() && items.store().at(ref.slot()).is_playlist());
}

}  // namespace

std::optional<Ref> find_playlist(const LibraryItems& items, const ItemId& id) {
  const auto& own = items.view().personal().playlists();
  auto place = std::ssize(own);
  if (const auto found = own.find(id); found != own.end()) {
    place = std::distance(own.begin(), found);
  } else {
    const auto& others = items.view().foreign_playlists();
    const auto other =
        std::ranges::find(others, id, [](const auto& each) { return each.playlist->id; });
    if (other == others.end()) {
      return std::nullopt;
    }
    place += other - others.begin();
  }
  const Ref ref(Ref::Table::playlists, static_cast<Slot>(place));
  return is_playlist_shown(items, ref) ? std::optional(ref) : std::nullopt;
}

Refs listed_playlist_files(const LibraryItems& items) {
  auto files = all_playlist_files(items);
  std::erase_if(files, [&items](Ref ref) {
    return items.index().playlist_files().is_album_list(items.store(), ref.slot());
  });
  return files;
}

bool is_smart_file(const CatalogueStore& store, const StoredEntry& playlist) {
  return playlist.lists && store.text(playlist.extension) == "nsp";
}

ListSource playlists_source(const LibraryItems& items, Missing missing) {
  const auto candidates = [&items, missing] {
    auto refs = listed_playlist_files(items);
    std::ranges::copy_if(stored_playlists(items, missing != Missing::exported),
                         std::back_inserter(refs),
                         [&items](Ref ref) { return is_playlist_shown(items, ref); });
    return refs;
  };
  return {candidates, {}, [&items](Ref ref) {
            return ListKey().text(items.item(ref).title).then(items.id(ref));
          }};
}

ListSource playlist_source(const LibraryItems& items, Ref playlist, Missing missing) {
  return {[&items, playlist, missing] {
            return playlist_entries(items, playlist, missing != Missing::hidden);
          },
          {},
          {}};
}

std::string playlist_stamp(const LibraryItems& items, Ref container, Missing missing) {
  std::uint64_t stamp = 0;
  if (container == Ref(Ref::Table::views, static_cast<Slot>(View::playlists))) {
    for (const auto& foreign : items.view().foreign_playlists()) {
      stamp = with_id_in(stamp + foreign.personal->revision(), foreign.playlist->id);
    }
  } else if (container.table() == Ref::Table::views &&
             is_marked_view(static_cast<View>(container.slot()))) {
    // A cached list refers to other people's playlists by index, so a shift must change its key.
    auto place = items.view().personal().playlists().size();
    for (const auto& foreign : items.view().foreign_playlists()) {
      ++place;
      if (items.view().personal().marks().contains(foreign.playlist->id)) {
        stamp = with_id_in(stamp + place, foreign.playlist->id);
      }
    }
  } else if (!is_playlist_ref(items, container)) {
    return {};
  } else if (const auto query = smart_query_of(items, container)) {
    const auto songs = approved_songs(items, *query);
    stamp = id_hash(
        {reinterpret_cast<const std::uint8_t*>(songs.data()), songs.size() * sizeof(ItemId)});
  } else if (container.is_entry()) {
    const bool lists_missing = missing != Missing::hidden && items.view().known() != nullptr;
    stamp = 2 * items.view().followed_files().revision() + (lists_missing ? 1 : 0);
  } else if (const auto* foreign = items.foreign(container)) {
    stamp = foreign->personal->revision();
  }
  const auto& approved = items.view().approved();
  return '#' + std::to_string(stamp) + '#' + std::to_string(approved.personal) + '#' +
         std::to_string(approved.files) + '#' + std::to_string(approved.stamp);
}

ListTotals totals_of(const LibraryItems& items, const OpenList& files) {
  auto& kept = files.cached->totals();
  if (kept) {
    return *kept;
  }
  ListTotals totals;
  for (const auto member : files.members()) {
    const auto& entry = items.store().at(member.slot());
    totals.duration_ms += entry.duration_ms;
    totals.digest = with_id_in(totals.digest, entry.id);
    totals.added_at_ms = std::max(totals.added_at_ms, entry.added_at_ms);
    if (totals.picture.is_zero() && items.view().shows_picture(entry)) {
      totals.picture = entry.id;
    }
  }
  return kept.emplace(totals);
}

PlaylistFacts playlist_facts(const LibraryItems& items, Ref playlist, const OpenList& files) {
  PlaylistFacts facts;
  const auto query = smart_query_of(items, playlist);
  if (query) {
    auto [comment, problem] = SmartLists::of(items).facts(items.view(), *query);
    // The rules in a file may exceed the size limit of an answer.
    facts.rules = query->rules.size() <= playlist_rules_bytes_max ? query->rules : "{}";
    facts.comment = comment.size() <= playlist_comment_bytes_max ? std::move(comment) : "";
    // The error text about faulty smart rules can reveal which playlists their author has.
    if (items.view().scope().is_all() || query->author() == items.view().account()) {
      facts.problem = std::move(problem);
    }
  }
  if (playlist.is_entry()) {
    const auto& file = items.store().at(playlist.slot());
    // A file's time may lie in the future, where it would hide every later change.
    const auto modified_ms = file.mtime_ns / 1'000'000;
    const bool is_past = modified_ms <= items.view().now().time_since_epoch().count();
    facts.changed_at_ms = std::max({file.added_at_ms, is_past ? modified_ms : 0, std::int64_t{1}});
  } else {
    const auto& stored = items.playlist(playlist);
    const auto* foreign = items.foreign(playlist);
    facts.comment = stored.comment;
    facts.is_shared = stored.is_shared;
    facts.is_foreign = foreign != nullptr;
    facts.author = foreign != nullptr ? foreign->owner : "";
    // Another person's smart rules may name songs and folders outside the caller's scope.
    if (facts.is_foreign && !items.view().scope().is_all()) {
      facts.rules.clear();
    }
    facts.changed_at_ms = std::max({stored.changed_at_ms, stored.created_at_ms, std::int64_t{1}});
  }
  const auto totals = totals_of(items, files);
  facts.digest = totals.digest;
  // A song that arrived later than the edit has changed the playlist too.
  facts.changed_at_ms = std::max(facts.changed_at_ms, totals.added_at_ms);
  if (!query &&
      (playlist.is_entry() || items.playlist(playlist).items.size() != files.members().size())) {
    facts.missing_count = static_cast<std::uint32_t>(
        std::ranges::count_if(playlist_entries(items, playlist, true), &Ref::is_missing));
  }
  return facts;
}

void add_rule_problems(const LibraryItems& items, ScanShown& scan) {
  // Faulty smart playlists are not reported during a scan, which may yet find what they refer to.
  if (scan.progress.state != ScanState::idle) {
    return;
  }
  const auto& store = items.store();
  auto playlists = stored_playlists(items, true);
  std::ranges::copy(all_playlist_files(items), std::back_inserter(playlists));
  for (const auto ref : playlists) {
    const auto query = smart_query_of(items, ref);
    auto problem = query ? SmartLists::of(items).facts(items.view(), *query).problem : "";
    if (!problem.empty()) {
      const auto name = ref.is_entry() ? join_path(store.text(store.at(ref.slot()).folder),
                                                   store.path(ref.slot()))
                                       : items.playlist(ref).name;
      scan.problems.push_back({Bytes(name.begin(), name.end()), ref.is_entry() ? "broken" : "rules",
                               std::move(problem)});
    }
  }
  fit_into_answer(scan);
}

void count_playlist_files(const LibraryItems& items, ScanShown& scan) {
  if (scan.progress.state != ScanState::idle) {  // Counting on each poll of a scan is too slow.
    return;
  }
  const auto listed = listed_playlist_files(items).size();
  std::uint64_t missing = 0;
  for (const auto& [id, playlist] : items.view().followed_files().playlists()) {
    missing += static_cast<std::uint64_t>(
        std::ranges::count(playlist.items, no_slot,
                           [&items](const ItemId& each) { return items.store().find(each); }));
  }
  for (const auto& skipped : {SkipCount{"album_list", all_playlist_files(items).size() - listed},
                              SkipCount{"missing_entry", missing}}) {
    if (skipped.count != 0 && scan.skipped.size() < skip_reasons_max) {
      scan.skipped.push_back(skipped);
    }
  }
}

bool prepare_smart_playlists(const LibraryItems& items, const ItemId& container,
                             WorkBudget& budget) {
  const auto& marks = items.view().personal().marks();
  const bool lists_all = container == view_id(View::playlists);
  const bool lists_marked = container == view_id(View::favourites);
  const auto is_ready = [&](Ref playlist) {
    const auto id = items.id(playlist);
    const auto query = lists_all || id == container || (lists_marked && marks.contains(id))
                           ? smart_query_of(items, playlist)
                           : std::nullopt;
    return !query || SmartLists::of(items).advance(items.view(), *query, budget);
  };
  if (const auto slot = items.store().find(container); slot != no_slot) {
    const Ref file(Ref::Table::entries, slot);
    return !items.index().has(file) || !items.store().at(slot).is_playlist() || is_ready(file);
  }
  if (!lists_all && !lists_marked &&
      (container.is_zero() || view_with_id(container) ||
       items.groups().find(container) != no_slot)) {
    return true;
  }
  return std::ranges::all_of(stored_playlists(items, true), is_ready) &&
         ((!lists_all && !lists_marked) ||
          std::ranges::all_of(Refs(all_playlist_files(items)), is_ready));
}

}  // namespace hearth::home
