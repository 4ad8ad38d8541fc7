#pragma once

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/entries/slot_sets.hpp"
#include "actors/library/names/home_zone.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace hearth::home {

/// TimeZones infers a zone for each photo and clip that states none, within the folders that a user
/// may see. It takes the zone of the file nearest in time that has one, preferring the same folder
/// within a day. If there is none within three days, it takes the home's. Call `touch` for each
/// change, and `settle` before the next query.
class TimeZones {
 public:
  explicit TimeZones(HomeZone home = {}) : home_(std::move(home)) {}

  [[nodiscard]] const HomeZone& home() const { return home_; }
  void touch(const CatalogueStore& store, Slot slot, bool is_present);
  /// Recomputes the inferred zones, and returns the files whose `date_of` or `month_of` may differ.
  [[nodiscard]] std::vector<Slot> settle(const CatalogueStore& store);
  /// Whether recomputing the zones may move a file to another month. If not, that work can wait.
  [[nodiscard]] bool may_change_months() const;

  /// The file's sort time in Unix seconds. A camera's local time is corrected by the inferred zone.
  [[nodiscard]] std::int64_t date_of(const CatalogueStore& store, Slot slot) const;
  /// The month that lists a photo or a clip, such as "2021-03".
  [[nodiscard]] std::string month_of(const CatalogueStore& store, Slot slot) const;
  /// Writes the inferred zone into `item`, if there is one.
  void describe(const CatalogueStore& store, Slot slot, Item& item) const;

 private:
  struct Borrowed {
    std::int16_t offset_min = 0;
    bool is_near = false;
    friend bool operator==(const Borrowed&, const Borrowed&) = default;
  };

  /// The offset in minutes for a file that states none, if a near file or the home gives one.
  [[nodiscard]] std::optional<std::int32_t> inferred(const CatalogueStore& store, Slot slot) const;

  HomeZone home_;
  SlotSets files_;  ///< The dated files, in sets by whether they state a time zone or need one.
  SparseSlots<Borrowed> borrowed_;
  bool is_stale_ = false;
};

}  // namespace hearth::home
