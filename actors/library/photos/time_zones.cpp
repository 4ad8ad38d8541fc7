#include "actors/library/photos/time_zones.hpp"

#include "actors/library/music/tag_values.hpp"

#include <algorithm>
#include <chrono>
#include <compare>
#include <cstdlib>
#include <limits>

namespace hearth::home {

namespace {

constexpr Slot zone_lenders = 0;
constexpr Slot zone_borrowers = 1;
constexpr std::int64_t zone_day_s = 86'400;

/// A file with a zone.
struct ZoneLender {
  TextId directory = {};  ///< Empty in the list of the whole scope.
  std::int64_t local_s = 0;
  std::int32_t offset_min = 0;
  friend auto operator<=>(const ZoneLender&, const ZoneLender&) = default;
};

struct NearestZone {
  std::int64_t distance_s = std::numeric_limits<std::int64_t>::max();
  std::int32_t offset_min = 0;
};

NearestZone nearest_zone(const std::vector<ZoneLender>& sorted, TextId directory,
                         const StoredEntry& file) {
  const auto after =
      std::ranges::lower_bound(sorted, ZoneLender{directory, file.taken_at_s, 0}) - sorted.begin();
  NearestZone nearest;
  for (const auto at : {after - 1, after}) {
    if (at < 0 || at >= std::ssize(sorted)) {
      continue;
    }
    const auto& lender = sorted[static_cast<std::size_t>(at)];
    const auto distance_s = std::abs(lender.local_s - file.taken_at_s);
    if (lender.directory == directory && distance_s < nearest.distance_s) {
      nearest = {distance_s, lender.offset_min};
    }
  }
  return nearest;
}

std::chrono::month month_at(std::int64_t unix_s) {
  const std::chrono::sys_seconds time{std::chrono::seconds(unix_s)};
  return std::chrono::year_month_day(std::chrono::floor<std::chrono::days>(time)).month();
}

}  // namespace

void TimeZones::touch(const CatalogueStore& store, Slot slot, bool is_present) {
  auto set = no_slot;
  if (is_present && store.at(slot).has_taken_at && store.at(slot).clock != ClockKind::unknown) {
    set = store.at(slot).clock == ClockKind::zoned ? zone_lenders : zone_borrowers;
  }
  if (files_.assign(slot, set) != no_slot) {
    borrowed_[slot] = {};
    is_stale_ = true;
  }
  is_stale_ = is_stale_ || set != no_slot;
}

std::vector<Slot> TimeZones::settle(const CatalogueStore& store) {
  std::vector<Slot> changed;
  if (!std::exchange(is_stale_, false) || files_.members(zone_borrowers).empty()) {
    return changed;
  }
  std::vector<ZoneLender> by_folder;
  std::vector<ZoneLender> by_time;
  for (const auto slot : files_.members(zone_lenders)) {
    const auto& file = store.at(slot);
    const auto local_s = file.taken_at_s + std::int64_t{60} * file.utc_offset_min;
    by_folder.push_back({file.directory, local_s, file.utc_offset_min});
    by_time.push_back({TextId::empty, local_s, file.utc_offset_min});
  }
  std::ranges::sort(by_folder);
  std::ranges::sort(by_time);
  for (const auto slot : files_.members(zone_borrowers)) {
    const auto& file = store.at(slot);
    auto zone = nearest_zone(by_folder, file.directory, file);
    if (zone.distance_s > zone_day_s) {
      zone = nearest_zone(by_time, TextId::empty, file);
    }
    // Even a distant zone orders the file. A limit would tear apart the photos on its two sides.
    const Borrowed borrowed{static_cast<std::int16_t>(zone.offset_min),
                            zone.distance_s <= 3 * zone_day_s};
    if (std::exchange(borrowed_[slot], borrowed).offset_min != borrowed.offset_min &&
        file.clock == ClockKind::local) {
      changed.push_back(slot);
    }
  }
  return changed;
}

std::int64_t TimeZones::date_of(const CatalogueStore& store, Slot slot) const {
  const auto& file = store.at(slot);
  const auto offset_min = file.clock == ClockKind::local ? borrowed_.get(slot).offset_min : 0;
  return home::date_of(file) - std::int64_t{60} * offset_min;
}

void TimeZones::describe(Slot slot, Item& item) const {
  const auto borrowed = borrowed_.get(slot);
  if (!borrowed.is_near || !item.taken_at_s) {
    return;
  }
  const auto offset_s = std::int64_t{60} * borrowed.offset_min;
  if (item.details.clock == ClockKind::local) {
    *item.taken_at_s -= offset_s;
  } else if (month_at(*item.taken_at_s) != month_at(*item.taken_at_s + offset_s)) {
    return;  // Its day must lie in the month that lists it.
  }
  item.details.utc_offset_min = borrowed.offset_min;
}

}  // namespace hearth::home
