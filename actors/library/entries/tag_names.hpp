#pragma once

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/names/text_folding.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace hearth::home {

/// TagNames tests whether a tag lists any name from a given set. It caches the answer for each
/// `TextId`, so it must not outlive a change of the store.
class TagNames {
 public:
  using Split = std::vector<std::string_view> (*)(std::string_view);

  TagNames(const CatalogueStore& store, Split split, std::string_view tag = {})
      : store_(store), split_(split) {
    add(tag);
  }

  void add(std::string_view tag) {
    for (const auto name : split_(tag)) {
      names_.insert(tag_key(name));
    }
  }

  [[nodiscard]] bool has_name(std::string_view name) const {
    return names_.contains(tag_key(name));
  }

  [[nodiscard]] bool has(TextId tag) {
    const auto [known, is_new] = known_.try_emplace(tag);
    if (is_new && !names_.empty()) {
      known->second = std::ranges::any_of(split_(store_.text(tag)),
                                          [this](std::string_view name) { return has_name(name); });
    }
    return known->second;
  }

 private:
  const CatalogueStore& store_;
  Split split_;
  std::set<std::string> names_;
  std::unordered_map<TextId, bool> known_;
};

}  // namespace hearth::home
