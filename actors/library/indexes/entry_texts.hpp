#pragma once

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/indexes/search_index.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/packed_tags.hpp"
#include "messages/base/text.hpp"

#include <cstddef>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace hearth::home {

/// EntryTexts builds the searchable text of a file or folder and puts it in a `SearchIndex`. Tags
/// that many files share, such as the artist, are cached so that they are not normalised each time.
class EntryTexts {
 public:
  void put(const CatalogueStore& store, Slot slot, SearchIndex& index) {
    const auto& entry = store.at(slot);
    std::vector<std::string_view> names;
    for (const auto tag : {entry.artist, entry.album, entry.album_artist, entry.genre}) {
      names.push_back(folded(tag, [&](SearchText& name) { name.add(store.text(tag)); }));
    }
    const auto parts = store.tag_parts(entry);
    for (std::size_t at = 0; at < parts.size(); ++at) {
      const PackedTags part(store.text(parts[at]));
      names.push_back(folded(parts[at], [&](SearchText& name) { add_searched(part, name); }));
    }
    SearchText text;
    if (!entry.is_folder()) {
      // Only a name that is not UTF-8 needs converting: `add_file_name` normalises Unicode itself.
      const auto name = entry.name();
      text.add_file_name(is_utf8(name) ? std::string(name) : display_name(name));
    }
    text.add_title(entry.title());
    text.add(entry.keywords());
    add_searched(PackedTags(entry.own_tags()), text);
    text.add_year(entry.year);
    index.put(slot, text, names);
    if (folded_.size() > folded_max) {
      folded_.clear();
    }
  }

 private:
  static void add_searched(PackedTags tags, SearchText& text) {
    while (tags.has_next()) {
      if (const auto tag = tags.next(); tag.row == nullptr || tag.row->is_searched) {
        text.add(tag.value);
      }
    }
  }

  template <class Fill>
  std::string_view folded(TextId text, const Fill& fill) {
    const auto [known, is_new] = folded_.try_emplace(text);
    if (is_new) {
      SearchText name;
      fill(name);
      known->second = name.joined();
    }
    return known->second;
  }

  static constexpr std::size_t folded_max = 1024;
  std::unordered_map<TextId, std::string> folded_;
};

}  // namespace hearth::home
