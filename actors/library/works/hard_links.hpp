#pragma once

#include "actors/library/entries/catalogue_store.hpp"

#include <cstdint>
#include <map>
#include <tuple>
#include <unordered_map>
#include <vector>

namespace hearth::home {

/// HardLinks finds, among the entries that a user may see, those that are names of one file. Their
/// inode, count of links, size and fingerprint must all agree, because a share may repeat inode
/// numbers. Each name keeps its entry and its id, and lists show the best one.
class HardLinks {
 public:
  /// Returns the names that may have become or ceased to be aliases, or have another best name.
  [[nodiscard]] std::vector<Slot> update(const CatalogueStore& store,
                                         const std::vector<Slot>& present,
                                         const std::vector<Slot>& absent);

  /// All names of the file, the best first. It is empty if the user sees only one.
  [[nodiscard]] const std::vector<Slot>& names_of(Slot name) const;
  [[nodiscard]] Slot best_name(Slot name) const {
    const auto& names = names_of(name);
    return names.empty() ? name : names.front();
  }
  /// Whether a better name stands for `name` in lists.
  [[nodiscard]] bool is_alias(Slot name) const { return best_name(name) != name; }

 private:
  using File = std::tuple<std::uint64_t, std::uint8_t, std::uint64_t, std::uint64_t>;

  std::unordered_map<Slot, File> files_;  ///< Only of the entries that have several links.
  std::map<File, std::vector<Slot>> names_;
};

/// Whether two entries, of which one may be deleted, are or were names of one file.
[[nodiscard]] bool are_one_file(const StoredFields& one, const StoredFields& other);

}  // namespace hearth::home
