#include "actors/library/links/linked_playlists.hpp"

#include "actors/library/lists/playlist_lists.hpp"
#include "actors/library/lists/playlist_names.hpp"
#include "actors/library/names/text_folding.hpp"

#include <algorithm>
#include <iterator>
#include <set>

namespace hearth::home {

bool feeds_links(const LibraryItems& whole, const std::vector<ItemId>& linked,
                 const ItemId& playlist, const std::string& new_name) {
  const auto& store = whole.store();
  std::set<std::string> names{to_text(playlist), fold_letters(new_name)};
  std::vector<SmartQuery> waiting;
  for (const auto& [account, data] : whole.view().accounts()) {
    for (const auto& [id, each] : data.playlists()) {
      if (id == playlist) {
        names.insert(fold_letters(each.name));
      }
      if (std::ranges::count(linked, id) != 0) {
        waiting.push_back({id, each.rules, account});
      }
    }
  }
  names.erase("");
  for (const auto& id : linked) {
    if (const auto file = store.find(id); file != no_slot && is_smart_file(store, store.at(file))) {
      waiting.push_back(smart_file_query(store.at(file), {}));
    }
  }
  std::optional<PlaylistNames> index;
  for (std::set<ItemId> seen; !waiting.empty();) {
    const auto query = std::move(waiting.back());
    waiting.pop_back();
    const auto rules = parse_smart_rules(
        query.rules, query.is_file ? SmartDefaults::navidrome : SmartDefaults::hearth);
    if (query.id == playlist) {
      return true;
    }
    if (!rules || !seen.insert(query.id).second) {
      continue;
    }
    for (const auto& reference : rules.value().references) {
      const auto is_named = [&reference, text = fold_letters(reference.text)](const auto& name) {
        return reference.is_path ? text.find(name) != std::string::npos : text == name;
      };
      if (std::ranges::any_of(names, is_named)) {
        return true;
      }
      const auto& known = index ? *index : index.emplace(whole);
      std::ranges::copy(known.find(whole.view(), query, reference), std::back_inserter(waiting));
    }
  }
  return false;
}

}  // namespace hearth::home
