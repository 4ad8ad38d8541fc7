#include "actors/library/works/photo_copies.hpp"

#include "actors/library/entries/item_trace.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <string>
#include <tuple>
#include <utility>

namespace hearth::home {

namespace {

/// A hash that copies of a photo share. It includes the name, as the fingerprint covers only some
/// of the bytes. Suffixes as in "IMG_1(1).jpg" and "IMG_1 - Copy.jpg" are ignored.
std::uint64_t copy_identity(const StoredEntry& file) {
  auto stem = ascii_lower(name_stem(file.name()));
  stem.resize(std::min({stem.size(), stem.find('('), stem.find(" copy")}));
  stem.erase(stem.find_last_not_of(" -") + 1);
  return stable_hash(stem, file.fingerprint);
}

}  // namespace

void PhotoCopies::put(const CatalogueStore& store, Slot slot, bool is_in_timeline) {
  if (states_.get(slot) != State::absent) {
    unsettled_.push_back(by_bytes_.hash_of(slot));
    by_bytes_.erase(slot);
    states_[slot] = State::absent;
  }
  if (is_in_timeline && store.at(slot).fingerprint != 0) {
    by_bytes_.insert(
        unsettled_.emplace_back(static_cast<std::uint32_t>(copy_identity(store.at(slot)))), slot);
    states_[slot] = State::shown;
  }
}

std::vector<Slot> PhotoCopies::settle(const CatalogueStore& store) {
  auto hashes = std::exchange(unsettled_, {});
  std::ranges::sort(hashes);
  hashes.erase(std::unique(hashes.begin(), hashes.end()), hashes.end());
  std::vector<Slot> changed;
  for (const auto hash : hashes) {
    auto files = by_bytes_.find_all(hash, [](Slot /*slot*/) { return true; });
    // Prefer an available copy, then a dated one, then the oldest, which may be a favourite.
    std::ranges::sort(files, {}, [&store](Slot slot) {
      const auto& file = store.at(slot);
      return std::tuple(file.fingerprint, file.is_unavailable, !file.has_taken_at, file.added_at_ms,
                        file.id);
    });
    std::uint64_t before = 0;
    for (const auto slot : files) {
      const auto fingerprint = store.at(slot).fingerprint;
      const auto state =
          std::exchange(before, fingerprint) == fingerprint ? State::copy : State::shown;
      if (std::exchange(states_[slot], state) != state) {
        changed.push_back(slot);
      }
    }
  }
  return changed;
}

}  // namespace hearth::home
