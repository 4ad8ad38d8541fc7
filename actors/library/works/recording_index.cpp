#include "actors/library/works/recording_index.hpp"

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/entries/item_trace.hpp"
#include "actors/library/names/stable_hash.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

namespace {

constexpr std::size_t files_per_bucket = 16;
constexpr std::size_t recording_units = 8;

/// The keys to index `file` under or, if `is_sought`, to look it up by. Silent tracks share one
/// audio hash, so a tagged track is sought by that hash plus its title, or its album and number.
std::vector<std::uint64_t> index_keys(const Recording& file, bool is_sought) {
  const auto own = lookup_keys(file);
  std::vector<std::uint64_t> keys(own.begin(), own.end());
  if (file.sound != 0) {
    if (is_sought && file.is_tagged()) {
      keys.erase(std::ranges::find(keys, file.sound));
    }
    keys.push_back(stable_hash(file.title, file.sound));
    keys.push_back(stable_hash(file.album, stable_hash(file.sound, file.track)));
  }
  std::erase(keys, 0U);
  return keys;
}

/// Mixes the bits of every key, because disk keys such as inode numbers are sequential.
std::uint32_t index_hash(std::uint64_t key) {
  return static_cast<std::uint32_t>((key * 0x9E3779B97F4A7C15U) >> 32U);
}

template <class Value>
void sort_unique(std::vector<Value>& values) {
  std::ranges::sort(values);
  values.erase(std::unique(values.begin(), values.end()), values.end());
}

}  // namespace

void RecordingIndex::touch(const std::vector<Slot>& slots) {
  if (slots.size() > touches_left_) {
    *this = {};
    return;
  }
  touches_left_ -= slots.size();
  unread_.insert(unread_.end(), slots.begin(), slots.end());
}

bool RecordingIndex::catch_up(const CatalogueStore& store, WorkBudget& budget) {
  if (buckets_.empty()) {
    buckets_.resize(store.size() / files_per_bucket + 1);
    unread_ = store.slots();
    touches_left_ = store.size() / 2 + files_per_bucket;
  }
  for (auto count = budget.take(unread_.size(), recording_units); count != 0; --count) {
    const auto slot = unread_.back();
    unread_.pop_back();
    if (!store.is_used(slot)) {
      continue;
    }
    if (store.at(slot).is_folder()) {
      add(stable_hash(store.at(slot).title()), slot);
      continue;
    }
    for (const auto key : index_keys({store, slot}, false)) {
      add(key, slot);
    }
  }
  if (unread_.empty()) {
    unread_.shrink_to_fit();
  }
  return unread_.empty();
}

void RecordingIndex::add(std::uint64_t key, Slot slot) {
  auto& bucket = buckets_[index_hash(key) % buckets_.size()];
  // Grows by about an eighth, because the default doubling would waste a third of the memory.
  if (bucket.size() == bucket.capacity()) {
    bucket.reserve(bucket.size() + bucket.size() / 8 + files_per_bucket);
  }
  bucket.push_back({index_hash(key), slot});
}

std::vector<Slot> RecordingIndex::having(std::vector<std::uint64_t> keys) const {
  sort_unique(keys);
  std::vector<Slot> slots;
  for (const auto key : keys) {
    const auto hash = index_hash(key);
    for (const auto& entry : buckets_[hash % buckets_.size()]) {
      if (entry.hash == hash) {
        slots.push_back(entry.slot);
      }
    }
  }
  sort_unique(slots);
  return slots;
}

std::vector<Slot> RecordingIndex::candidates(const std::vector<Recording>& wanted) const {
  std::vector<std::uint64_t> keys;
  for (const auto& each : wanted) {
    const auto own = index_keys(each, true);
    keys.insert(keys.end(), own.begin(), own.end());
  }
  return having(std::move(keys));
}

Slot RecordingIndex::only_folder(std::string_view title, const CatalogueStore& store,
                                 const LibraryScope& scope) const {
  auto only = no_slot;
  for (const auto slot : having({stable_hash(title)})) {
    if (store.is_used(slot) && store.at(slot).is_folder() && store.at(slot).title() == title &&
        store.is_in(scope, slot) && std::exchange(only, slot) != no_slot) {
      return no_slot;
    }
  }
  return only;
}

}  // namespace hearth::home
