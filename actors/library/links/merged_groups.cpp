#include "actors/library/links/merged_groups.hpp"

#include "actors/library/entries/film_files.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/links/given_files.hpp"
#include "actors/library/names/text_folding.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <string>

namespace hearth::home {

namespace {

/// The names by which a file comes into its album or series.
std::string group_spelling(const CatalogueStore& store, Slot file) {
  const auto& entry = store.at(file);
  if (film_facts(entry).role == VideoRole::episode) {
    return std::string(series_of(store, LibraryScope::all(), entry).title);
  }
  const auto artist = entry.album_artist == TextId::empty ? entry.artist : entry.album_artist;
  return album_title(store, LibraryScope::all(), entry)
      .append(" / ")
      .append(main_artist(store.text(artist)));
}

}  // namespace

std::vector<Slot> files_of_group(Ref group, const Grant& link, const LibraryItems& items) {
  const auto folders = folders_of(link);
  const auto is_in_reach = [&](Slot file) {
    return folders.contains(folder_for_link(items.store(), file).id);
  };
  const auto& cards = items.index().cards();
  const auto linked_name = [&](Slot file) {
    const auto& names = cards.hard_links().names_of(file);
    const auto found = std::ranges::find_if(names, is_in_reach);
    return found == names.end() ? file : *found;
  };
  std::set<Slot> files;
  std::ranges::transform(files_below(group, items), std::inserter(files, files.end()), linked_name);
  if (const auto former = cards.former_ids().find(link.item); former != cards.former_ids().end()) {
    for (const auto episode : former->second) {
      if (cards.hard_links().is_alias(episode) && is_in_reach(episode)) {
        files.insert(linked_name(episode));
      }
    }
  }
  return {files.begin(), files.end()};
}

std::vector<Slot> take_other_spellings(std::vector<Slot>& files, const Grant& link,
                                       const CatalogueStore& store) {
  const auto is_known = [&](Slot file) {
    return is_given(link, store, file) || is_sampled(link, store, file);
  };
  std::vector<Slot> unknown;
  std::ranges::remove_copy_if(files, std::back_inserter(unknown), is_known);
  std::set<std::string> exact;
  std::set<std::string> alike;
  for (const auto file : unknown.empty() ? std::vector<Slot>() : files) {
    if (is_known(file)) {
      alike.insert(tag_key(*exact.insert(caseless(group_spelling(store, file))).first));
    }
  }
  std::erase_if(unknown, [&](Slot file) {
    const auto spelling = caseless(group_spelling(store, file));
    return exact.contains(spelling) || !alike.contains(tag_key(spelling));
  });
  std::ranges::sort(unknown);
  std::erase_if(files, [&](Slot file) { return std::ranges::binary_search(unknown, file); });
  return unknown;
}

}  // namespace hearth::home
