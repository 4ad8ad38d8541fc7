#pragma once

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/entries/slot_sets.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace hearth::home {

/// TimeZones gives each photo and clip of one scope that states no time zone the zone of its
/// neighbour: the file with a zone that is nearest in time, in its own folder if one is within a
/// day. Call `touch` for each change, and `settle` before the next question.
class TimeZones {
 public:
  void touch(const CatalogueStore& store, Slot slot, bool is_present);
  /// Returns the files whose `date_of` or `month_of` has changed.
  [[nodiscard]] std::vector<Slot> settle(const CatalogueStore& store);
  /// Whether `settle`, which sorts all files with a zone, may change any `month_of`.
  [[nodiscard]] bool may_change_months() const;

  /// The Unix time by which any file is ordered.
  [[nodiscard]] std::int64_t date_of(const CatalogueStore& store, Slot slot) const;
  /// The month that lists a photo or a clip, such as "2021-03".
  [[nodiscard]] std::string month_of(const CatalogueStore& store, Slot slot) const;
  /// Shows the zone in `item`, unless it is only a guess from a distant day.
  void describe(Slot slot, Item& item) const;

 private:
  struct Borrowed {
    std::int16_t offset_min = 0;
    bool is_near = false;
    friend bool operator==(const Borrowed&, const Borrowed&) = default;
  };

  SlotSets files_;  ///< Those that lend a zone, and the two kinds that borrow one.
  SparseSlots<Borrowed> borrowed_;
  bool is_stale_ = false;
};

}  // namespace hearth::home
