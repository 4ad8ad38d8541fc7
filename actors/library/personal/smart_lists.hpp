#pragma once

#include "actors/library/catalogue/work_budget.hpp"
#include "actors/library/views/library_items.hpp"

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace hearth::home {

/// A smart playlist, and whose marks and playlists its rules read.
struct SmartQuery {
  ItemId id;
  std::string rules;
  const PersonalData& personal;
  AccountId reader = {};  ///< Of a file, which has a result for each account.
};

/// SmartLists holds the results of the smart playlists of one scope. A result takes a pass through
/// the library, which `advance` makes in steps, and is kept until something changes that its rules
/// read.
class SmartLists {
 public:
  /// The one of the scope of `items`.
  [[nodiscard]] static SmartLists& of(const LibraryItems& items);

  /// Does a step of the work, and returns whether nothing is left.
  bool advance(const LibraryItems& items, const SmartQuery& query, WorkBudget& budget);
  /// Does the rest of the work, and returns the songs in their order.
  [[nodiscard]] const std::vector<ItemId>& songs(const LibraryItems& items,
                                                 const SmartQuery& query);

 private:
  class Evaluation;

  [[nodiscard]] Evaluation& current(const LibraryItems& items, const SmartQuery& query);

  std::map<std::pair<ItemId, AccountId>, std::shared_ptr<Evaluation>> evaluations_;
};

}  // namespace hearth::home
