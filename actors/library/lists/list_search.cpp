#include "actors/library/lists/list_search.hpp"

#include <algorithm>
#include <array>
#include <numeric>
#include <vector>

namespace hearth::home {

namespace {

/// Up to this many matches are sorted directly, which avoids sorting the whole list.
constexpr std::size_t few_matches = 2000;
/// With more matches than this, ranking only moves exact title matches to the front.
constexpr std::size_t ranked_matches_max = 10'000;

SearchText playlist_text(const LibraryItems& items, Ref playlist) {
  SearchText text;
  text.add_title(items.playlist(playlist).name);
  return text;
}

}  // namespace

/// Returns the matches in list order, with fuzzy matching if `forgives`. It scans the search index
/// in storage order and filters the list afterwards, which is much faster.
Refs ListSearch::ordered(bool forgives) const {
  const auto& members = list_.members();
  if (members.empty()) {
    return {};
  }
  const auto has_groups = std::ranges::any_of(members, &Ref::is_group);
  const SearchIndex none;
  const auto& group_texts = has_groups ? items_.index().group_texts(items_.store()) : none;
  std::vector<std::uint8_t> entries(texts_.entries.slot_count());
  std::vector<std::uint8_t> groups(group_texts.slot_count());
  for (const auto ref : members) {
    if (ref.is_entry() || ref.is_group()) {
      (ref.is_entry() ? entries : groups)[ref.slot()] = 1;
    }
  }
  if (forgives) {
    texts_.entries.narrow_to_similar(query_, entries);
    group_texts.narrow_to_similar(query_, groups);
  } else {
    texts_.entries.narrow(query_, entries);
    texts_.untagged.add_matches(items_.store(), items_.view().scope(), query_, entries);
    group_texts.narrow(query_, groups);
  }
  const auto is_found = [&](Ref ref) {
    if (ref.table() != Ref::Table::playlists) {
      return (ref.is_entry() ? entries : groups)[ref.slot()] != 0;
    }
    const auto text = playlist_text(items_, ref);
    return forgives ? query_.rank().resembles({text.title(), {}}) : query_.matches(text);
  };
  const auto filtered = [&](Refs refs) {
    std::erase_if(refs, [&](Ref ref) { return !is_found(ref); });
    return refs;
  };
  auto found = filtered(members);
  if (list_.cached->is_sorted()) {
    return found;
  }
  if (found.size() > few_matches) {
    return filtered(list_.sorted());
  }
  sort_refs(found, list_.source);
  return found;
}

/// Whether a visible file or folder outside the list matches, which rules out the fuzzy fallback.
bool ListSearch::scope_has_match() const {
  std::vector<std::uint8_t> hits(texts_.entries.slot_count(), 1);
  for (const auto ref : list_.members()) {
    if (ref.is_entry()) {
      hits[ref.slot()] = 0;
    }
  }
  texts_.entries.narrow(query_, hits);
  for (Slot slot = 0; slot < hits.size(); ++slot) {
    if (hits[slot] != 0 && items_.index().has({Ref::Table::entries, slot})) {
      return true;
    }
  }
  return false;
}

std::uint8_t ListSearch::place(Ref ref, std::size_t count) const {
  const auto& rank = query_.rank();
  if (ref.table() == Ref::Table::playlists) {
    return UINT8_MAX - rank.of({playlist_text(items_, ref).title(), {}});
  }
  const auto& index = ref.is_entry() ? texts_.entries : items_.index().group_texts(items_.store());
  if (count <= ranked_matches_max) {
    return UINT8_MAX - index.rank(query_, ref.slot());
  }
  auto& titled = ref.is_entry() ? titled_entries_ : titled_groups_;
  if (!titled) {
    titled = index.titled(query_);
  }
  return std::ranges::binary_search(*titled, ref.slot()) ? 0 : UINT8_MAX;
}

Refs ListSearch::ranked() const {
  auto found = ordered(false);
  if (found.empty() && !list_.members().empty() && !scope_has_match()) {
    found = ordered(true);
  }
  std::vector<std::uint8_t> places(found.size());
  std::array<std::size_t, UINT8_MAX + 1> starts{};
  for (std::size_t i = 0; i < found.size(); ++i) {
    places[i] = place(found[i], found.size());
    ++starts.at(places[i]);
  }
  std::exclusive_scan(starts.begin(), starts.end(), starts.begin(), std::size_t{0});
  auto sorted = found;
  for (std::size_t i = 0; i < found.size(); ++i) {
    sorted[starts.at(places[i])++] = found[i];
  }
  return sorted;
}

}  // namespace hearth::home
