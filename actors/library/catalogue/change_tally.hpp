#pragma once

#include "actors/library/catalogue/scan_ports.hpp"

#include <cstdint>
#include <map>

namespace hearth::home {

/// ChangeTally counts the net changes of files: one that was added and then changed counts as
/// added. It remembers 20,000 files, and counts each change of any further file separately.
class ChangeTally {
 public:
  /// Counts one change. The flags say whether the item was in the library before and after it.
  void note(const ItemId& id, bool was_listed, bool is_listed) {
    if (const auto found = was_listed_.find(id); found != was_listed_.end()) {
      --count(found->second, was_listed);
      was_listed = found->second;
    } else if (was_listed_.size() < items_max) {
      was_listed_.emplace(id, was_listed);
    }
    ++count(was_listed, is_listed);
  }

  [[nodiscard]] bool is_empty() const { return was_listed_.empty(); }
  [[nodiscard]] LibraryNotice notice(LibraryNotice::Kind kind) const {
    return {kind, added_, changed_, removed_};
  }

 private:
  static constexpr std::size_t items_max = 20'000;

  std::uint64_t& count(bool was_listed, bool is_listed) {
    if (was_listed) {
      return is_listed ? changed_ : removed_;
    }
    return is_listed ? added_ : short_lived_;
  }

  std::map<ItemId, bool> was_listed_;  ///< Whether each item existed before its first change.
  std::uint64_t added_ = 0;
  std::uint64_t changed_ = 0;
  std::uint64_t removed_ = 0;
  std::uint64_t short_lived_ = 0;
};

}  // namespace hearth::home
