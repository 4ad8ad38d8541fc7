#include "actors/library/lists/heirs.hpp"

#include "actors/library/entries/item_id.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/lists/library_lists.hpp"
#include "actors/library/names/film_names.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/text_folding.hpp"
#include "actors/library/works/film_work.hpp"
#include "actors/library/works/recording.hpp"

#include <range/v3/view/reverse.hpp>

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <utility>

namespace hearth::home {

namespace {

struct FormerFile {
  const CatalogueStore& store;
  Slot slot;

  [[nodiscard]] const StoredEntry& entry() const { return store.at(slot); }
};

/// Rebuilds a deleted video's record as the current scanner would, to match it with present files.
/// Its series may have been renamed since, so that name comes from an episode that still exists.
CatalogueEntry described_anew(const FormerFile& former, const LibraryItems& items) {
  auto entry = with_complete_keys(former.store.entry(former.slot));
  const bool sees_series =
      !entry.series.title.empty() && items.view().scope().contains(entry.folder, entry.series.path);
  if (const auto other =
          sees_series ? episode_in(items.store(), {entry.folder, entry.series.path}) : no_slot;
      other != no_slot) {
    entry.series = items.store().entry(other).series;
  }
  return entry;
}

/// Estimates where `part` starts, assuming parts of similar length and that the last ends the film.
std::uint64_t start_of_part(const StoredEntry& part, std::uint64_t film_ms) {
  const std::uint64_t number = film_facts(part).part;
  if (number <= 1) {
    return 0;
  }
  const bool is_last = (2 * number + 1) * part.duration_ms > 2 * film_ms;
  return is_last ? film_ms - std::min(film_ms, part.duration_ms) : (number - 1) * part.duration_ms;
}

/// Returns the file that replaces `former` in the first suitable one of a film's `versions`, and
/// that version's length in ms. The other parts of `former`'s own version cannot replace it.
std::optional<std::pair<Heir, std::uint64_t>> heir_among(const CatalogueStore& store,
                                                         const FilmCard& versions,
                                                         const StoredEntry& former) {
  const auto& facts = film_facts(former);
  const auto facts_of = [&store](Slot slot) -> const FilmFacts& {
    return film_facts(store.at(slot));
  };
  for (const auto& version : versions) {
    std::uint64_t length_ms = 0;
    for (const auto part : version) {
      length_ms += store.at(part).duration_ms;
    }
    const auto same =
        std::ranges::find(version, facts.part, [&](Slot slot) { return facts_of(slot).part; });
    if (same != version.end()) {
      return std::pair(Heir{store.at(*same).id}, length_ms);
    }
    const auto& first = facts_of(version.front());
    if (first.part == 0 ||
        (first.part == 1 && (facts.part == 0 || first.keys.version != facts.keys.version))) {
      return std::pair(Heir{.id = store.at(version.front()).id,
                            .start_ms = static_cast<std::int64_t>(start_of_part(former, length_ms)),
                            .is_merged = facts.part != 0},
                       length_ms);
    }
  }
  return std::nullopt;
}

std::uint64_t episode_count(const Work& work) {
  return std::uint64_t{work.last} - work.first + 1;
}

/// Completes `heir`, a replacement file with the episodes `held`, so that resume positions carry
/// over: sets where the old file's episodes `former` start in it, and which file ends first. All
/// episodes are assumed to be equally long.
Heir placed_heir(Heir heir, const Work& held, std::uint64_t length_ms, const Work& former,
                 std::uint64_t former_ms) {
  const auto lead = std::int64_t{former.first} - held.first;
  const auto each_ms =
      lead > 0 ? length_ms / episode_count(held) : former_ms / episode_count(former);
  heir.start_ms += lead * static_cast<std::int64_t>(each_ms);
  if (held.last < former.last) {
    heir.cut_at_ms = length_ms;
  }
  heir.goes_on = held.last > former.last;
  heir.is_merged = heir.is_merged || heir.goes_on || lead > 0;
  return heir;
}

/// Makes a placeholder for `rest`: episodes of a lost multi-episode file that have no new file yet.
CatalogueEntry awaited_episodes(const FormerFile& former, const Work& whole, const Work& rest) {
  auto entry = former.store.entry(former.slot);
  auto& item = entry.item;
  item.id = item_id_of(to_text(item.id),
                       "episodes " + std::to_string(rest.first) + '-' + std::to_string(rest.last));
  item.details.film.episode = rest.first;
  item.details.film.last_episode = rest.last == rest.first ? 0 : rest.last;
  item.duration_ms = item.duration_ms / episode_count(whole) * episode_count(rest);
  item.size = entry.fingerprint = entry.disk.key = 0;  // A placeholder has no file content.
  return entry;
}

/// Returns the film now at the lost file's path if it may be another cut (edition) of `work`.
std::vector<FilmCard> recut_in_place(const LibraryItems& items, const FormerFile& former,
                                     Work work) {
  const auto& index = items.index().cards();
  const auto here =
      items.store().find(former.store.text(former.entry().folder), former.store.path(former.slot));
  // A video without a year is never taken for a recut: editors reuse file names like "Export".
  if (here == no_slot || former.entry().year == 0) {
    return {};
  }
  work.cut = ~work.cut;
  auto cards = index.cards_of(work);
  std::erase_if(cards, [&](auto& card) { return card.front().front() != index.lead_of(here); });
  return cards;
}

/// Databases can differ by a year about a film. If the lost file lay in a folder such as
/// "Fox (2015)", returns the one film there with that title, a neighbouring year and its length.
std::vector<FilmCard> redated_in_folder(const LibraryItems& items, const FormerFile& former,
                                        Work work) {
  const auto& store = items.store();
  const auto& index = items.index().cards();
  const auto& directory = former.store.text(former.entry().directory);
  const auto named = read_film_name(display_name(split_path(directory).second));
  const std::array names{title_hash(named.title, named.year - 1),
                         title_hash(named.title, named.year),
                         title_hash(named.title, named.year + 1)};
  if (named.year == 0 || std::ranges::count(names, work.name) == 0) {
    return {};
  }
  const auto is_unlike = [&](const FilmVersion& version) {
    const auto& file = store.at(version.front());
    return store.text(file.folder) != former.store.text(former.entry().folder) ||
           store.text(file.directory) != directory ||
           !have_same_length(work, index.work_at(version.front()));
  };
  std::vector<FilmCard> found;
  for (const auto name : names) {
    work.name = name;
    for (auto& card : index.cards_of(work)) {
      if (std::erase_if(card, is_unlike); !card.empty()) {
        found.push_back(std::move(card));
      }
    }
  }
  found.resize(found.size() == 1 ? 1 : 0);
  return found;
}

/// Returns the films that may replace the lost file of `work`, and whether they are only a guess.
std::pair<std::vector<FilmCard>, bool> cards_after(const LibraryItems& items,
                                                   const FormerFile& former, const Work& work) {
  const auto& index = items.index().cards();
  auto cards = index.cards_of(work);
  if (cards.empty()) {
    cards = recut_in_place(items, former, work);
    return {cards.empty() ? redated_in_folder(items, former, work) : cards, true};
  }
  // The files of two series may state one title, and only folders that the caller cannot see
  // differ.
  const auto hidden_series = [&](const CatalogueStore& store, Slot slot) {
    return work.season == 0 ? ItemId{}
                            : series_of(store, items.view().scope(), store.at(slot)).hidden;
  };
  std::erase_if(cards, [&, own = hidden_series(former.store, former.slot)](const FilmCard& card) {
    const auto file = card.front().front();
    const auto other = hidden_series(items.store(), file);
    return !own.is_zero() && !other.is_zero() && own != other &&
           index.work_at(file).place != work.place;
  });
  return {std::move(cards), false};
}

std::optional<FoundSuccession> succession_of_work(const LibraryItems& items,
                                                  const FormerFile& former) {
  // A series' name depends on the visible folders. For a file outside them, use the whole library.
  const auto& own = items.view().scope();
  const auto work =
      work_of(former.store, former.store.is_in(own, former.slot) ? own : LibraryScope::all(),
              former.entry());
  const auto& index = items.index().cards();
  const auto work_on = [&index](const FilmCard& card) {
    return index.work_at(card.front().front());
  };
  auto [cards, is_guess] = cards_after(items, former, work);
  // Drop candidates whose metadata is incomplete: a new probe may identify them as another video.
  std::erase_if(cards, [&](const FilmCard& card) {
    return !film_facts(items.store().at(card.front().front())).keys.is_complete;
  });
  for (auto& card : cards) {
    std::ranges::stable_sort(card, {}, [&](const FilmVersion& version) {
      const auto& each = index.work_at(version.front());
      return std::pair(!is_upgrade(work, each), each.cut != work.cut);
    });
  }
  std::ranges::stable_sort(cards, {}, [&](const FilmCard& card) {
    const auto each = work_on(card);
    return std::pair(each.first != work.first || each.last != work.last, episode_count(each));
  });
  FoundSuccession succession{{former.entry().id, former.entry().duration_ms}};
  succession.is_guess = is_guess;
  const auto add = [&](const Heir& heir, const Work& held, std::uint64_t length_ms) {
    auto& placed = succession.heirs.emplace_back(
        placed_heir(heir, held, length_ms, work, succession.length_ms));
    // A position beyond the end of a shorter cut keeps its distance from the end.
    const auto position_ms = items.view().personal().marks_of(succession.former).position_ms;
    if (held.first == work.first && held.last == work.last && work.part == 0 && length_ms != 0 &&
        length_ms <= position_ms && length_ms < succession.length_ms) {
      placed.start_ms = -static_cast<std::int64_t>(succession.length_ms - length_ms);
    }
  };
  for (std::uint64_t next = work.first; next <= work.last && !cards.empty();) {
    Work rest{.first = static_cast<std::uint32_t>(next), .last = work.last};
    const auto held = std::ranges::find_if(
        cards, [next](const Work& each) { return each.first <= next && next <= each.last; },
        work_on);
    if (held == cards.end()) {
      for (const auto& card : cards) {
        const auto later = work_on(card).first;
        rest.last = later > next ? std::min(rest.last, later - 1) : rest.last;
      }
      const auto& item = succession.awaited.emplace_back(awaited_episodes(former, work, rest)).item;
      add({item.id}, rest, item.duration_ms);
    } else if (const auto heir = heir_among(items.store(), *held, former.entry())) {
      rest = index.work_at(items.store().find(heir->first.id));
      add(heir->first, rest, heir->second);
      succession.is_guess = succession.is_guess || !is_upgrade(work, rest);
    } else {
      return std::nullopt;
    }
    next = std::uint64_t{rest.last} + 1;
  }
  return cards.empty() ? std::nullopt : std::optional(std::move(succession));
}

std::optional<FoundSuccession> succession_of_video(const LibraryItems& items,
                                                   const FormerFile& former, bool is_thorough) {
  const auto& facts = film_facts(former.entry());
  auto succession = facts.keys.is_complete ? succession_of_work(items, former) : std::nullopt;
  if (succession || &former.store == &items.store() || !is_thorough ||
      (facts.keys.is_complete && facts.role == VideoRole::film)) {
    return succession;
  }
  CatalogueStore anew;
  return succession_of_work(items, {anew, anew.put(described_anew(former, items))});
}

/// Whether two audiobook lengths agree within 2 %. Encoders pad each file, which adds up.
bool is_like_book_length(std::uint64_t one_ms, std::uint64_t other_ms) {
  const auto [shorter, longer] = std::minmax(one_ms, other_ms);
  return shorter != 0 && longer - shorter <= longer / 50;
}

/// Finds the chapter of `book` that has the length of the file `former`, and its title or number.
std::optional<Heir> heir_with_chapter(const StoredEntry& book, const StoredEntry& former) {
  if (!book.lists) {
    return std::nullopt;
  }
  const auto& chapters = book.lists->chapters;
  std::optional<Heir> heir;
  for (std::size_t at = 0; at < chapters.size(); ++at) {
    const bool is_last = at + 1 == chapters.size();
    const auto start_ms = chapters[at].start_ms;
    const auto end_ms = is_last ? book.duration_ms : chapters[at + 1].start_ms;
    const bool has_title = tag_key(chapters[at].title) == tag_key(former.title());
    if ((has_title || (!heir && at + 1 == former.track)) &&
        is_like_book_length(end_ms - std::min(start_ms, end_ms), former.duration_ms)) {
      heir = Heir{book.id, static_cast<std::int64_t>(start_ms), {}, !is_last, true};
    }
  }
  return heir;
}

std::optional<FoundSuccession> succession_of_book(const LibraryItems& items,
                                                  const FormerFile& former) {
  const auto& entry = former.entry();
  const auto& author =
      former.store.text(entry.album_artist == TextId::empty ? entry.artist : entry.album_artist);
  const auto book = items.groups().find(
      group_id(Collection::album, album_title(former.store, items.view().scope(), entry),
               main_artist(author)));
  if (book == no_slot) {
    return std::nullopt;
  }
  const auto list = open_list(items, {Ref(Ref::Table::groups, book)});
  const auto& files = list.sorted();
  FoundSuccession succession{{.former = entry.id, .length_ms = entry.duration_ms, .is_book = true}};
  if (files.size() == 1) {
    const auto heir = heir_with_chapter(items.store().at(files.front().slot()), entry);
    succession.heirs = {heir.value_or(Heir{})};
    // Share links never follow a guess, so a link to one chapter does not expose the whole book.
    succession.is_guess = true;
    return heir ? std::optional(std::move(succession)) : std::nullopt;
  }
  std::uint64_t start_ms = 0;
  for (const auto file : files) {
    const auto& piece = items.store().at(file.slot());
    succession.heirs.push_back({piece.id, -static_cast<std::int64_t>(start_ms),
                                file == files.back() ? 0 : piece.duration_ms});
    succession.is_guess = succession.is_guess || !is_upgrade(former.store.entry(former.slot),
                                                             items.store().entry(file.slot()));
    start_ms += piece.duration_ms;
  }
  return is_like_book_length(start_ms, entry.duration_ms) ? std::optional(std::move(succession))
                                                          : std::nullopt;
}

}  // namespace

std::optional<FoundSuccession> find_succession(const LibraryItems& items,
                                               const CatalogueStore* known, const ItemId& former,
                                               bool is_thorough) {
  const bool is_gone = known != nullptr && items.store().find(former) == no_slot;
  const auto& store = is_gone ? *known : items.store();
  const auto slot = store.find(former);
  if (slot == no_slot) {
    return std::nullopt;
  }
  // Accepts films, episodes and imported videos, which have the role `none`.
  if (store.at(slot).kind == ItemKind::video &&
      film_facts(store.at(slot)).role <= VideoRole::episode) {
    return succession_of_video(items, {store, slot}, is_thorough);
  }
  return store.at(slot).is_audiobook ? succession_of_book(items, {store, slot}) : std::nullopt;
}

bool may_succeed(const StoredEntry& former, const StoredEntry& changed) {
  const auto& one = film_facts(former);
  const auto& other = film_facts(changed);
  if (!one.keys.is_complete) {
    return other.keys.is_complete;
  }
  return one.role == other.role && one.season == other.season &&
         one.episode <= std::max(other.episode, other.last_episode) &&
         other.episode <= std::max(one.episode, one.last_episode);
}

Succession present_heirs(const LibraryItems& items, const ItemId& former) {
  const auto& table = items.view().personal().successions();
  const auto* first = table.find(former);
  if (first == nullptr || items.find(former)) {
    return {};
  }
  auto joined = *first;
  joined.heirs.clear();
  std::set<ItemId> reached;
  // A depth-first walk of the replacements. Each file is paired with the revision at which it
  // replaced its predecessor, and only later replacements of that file are followed.
  for (std::vector<std::pair<Heir, std::uint64_t>> waiting{{{former}, 0}}; !waiting.empty();) {
    const auto [heir, since] = waiting.back();
    waiting.pop_back();
    if (!reached.insert(heir.id).second) {
      continue;
    }
    if (items.find(heir.id)) {
      joined.heirs.push_back(heir);
    } else if (const auto* next = table.find(heir.id, since)) {
      joined.is_guess = joined.is_guess || next->is_guess;
      for (auto later : next->heirs | ranges::views::reverse) {
        later.start_ms += heir.start_ms;
        later.cut_at_ms =
            later.cut_at_ms != 0 || later.is_merged ? later.cut_at_ms : heir.cut_at_ms;
        later.goes_on = heir.goes_on || (later.goes_on && heir.cut_at_ms == 0);
        waiting.emplace_back(later, next->revision);
      }
    }
  }
  return joined;
}

std::vector<std::pair<ItemId, std::size_t>> with_heirs(const std::vector<ItemId>& entries,
                                                       const Successions& successions) {
  std::vector<std::pair<ItemId, std::size_t>> result;
  bool follows_merged = false;
  for (std::size_t at = 0; at < entries.size(); ++at) {
    const auto add = [&](const Heir& heir) {
      if (result.empty() || result.back().first != heir.id || !(heir.is_merged || follows_merged)) {
        result.emplace_back(heir.id, at);
      }
      follows_merged = heir.is_merged;
    };
    if (const auto found = successions.find(entries[at]); found != successions.end()) {
      std::ranges::for_each(found->second.heirs, add);
    } else {
      add({entries[at]});
    }
  }
  return result;
}

}  // namespace hearth::home
