#include "actors/library/catalogue/wanted_proofs.hpp"

#include "actors/library/entries/item_trace.hpp"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <tuple>

namespace hearth::home {

namespace {

/// Returns the slots in `known` of the photos whose picture no file in `store` is proven to have.
std::vector<Slot> lost_pictures(const CatalogueStore& known, const CatalogueStore& store) {
  std::map<std::uint32_t, Slot> by_proof;
  for (const auto slot : known.slots()) {
    const auto proof = proof_of_picture(known, slot);
    if (const auto file = proof == 0 ? no_slot : store.find(known.at(slot).id);
        proof != 0 && (file == no_slot || store.at(file).proof != proof)) {
      by_proof.emplace(proof, slot);
    }
  }
  for (Slot slot = 0; slot < store.slot_count() && !by_proof.empty(); ++slot) {
    by_proof.erase(proof_of_picture(store, slot));
  }
  std::vector<Slot> lost;
  lost.reserve(by_proof.size());
  for (const auto& [proof, slot] : by_proof) {
    lost.push_back(slot);
  }
  return lost;
}

}  // namespace

std::vector<Slot> photos_to_recognise(const CatalogueStore& known, const CatalogueStore& store) {
  constexpr std::uint64_t metadata_bytes_max = 256U << 10U;  // It may include a preview.
  constexpr std::size_t spare_photos = 16;
  const auto lost = lost_pictures(known, store);
  if (lost.empty()) {
    return {};
  }
  std::set<std::tuple<std::uint32_t, std::uint32_t, std::uint64_t>> shapes;
  std::set<std::int64_t> dates;
  for (const auto slot : lost) {
    shapes.emplace(known.at(slot).width, known.at(slot).height, known.at(slot).size);
    dates.insert(known.at(slot).taken_at_s);
  }
  auto photos = store.slots();
  std::erase_if(photos, [&](Slot slot) {
    const auto& file = store.at(slot);
    const auto near = shapes.lower_bound(
        {file.width, file.height, file.size - std::min(file.size, metadata_bytes_max)});
    return file.kind != ItemKind::image || store.is_unavailable(slot) || near == shapes.end() ||
           *near > std::tuple(file.width, file.height, file.size + metadata_bytes_max);
  });
  // Each is read whole, so take only the likeliest: those of the same moment, then the last
  // written. Photos with a proof keep their place in this order, or every scan would read further
  // ones.
  std::ranges::sort(photos, std::greater(), [&](Slot slot) {
    const auto& file = store.at(slot);
    return std::tuple(dates.contains(file.taken_at_s), file.disk.ctime_ns, slot);
  });
  photos.resize(std::min(photos.size(), 2 * lost.size() + spare_photos));
  std::erase_if(photos, [&store](Slot slot) { return store.at(slot).proof != 0; });
  return photos;
}

void WantedProofs::add(const std::vector<Slot>& files, const CatalogueStore& store) {
  for (const auto file : files) {
    if (wanted_.insert(store.at(file).id).second) {
      const auto& folder = store.text(store.at(file).folder);
      due_.try_emplace(folder, ScanScope{folder, {}}).first->second.add(store.path(file));
    }
  }
}

void WantedProofs::flag(std::vector<std::pair<ItemId, KnownFile>>& known) {
  for (auto at = known.begin(); at != known.end() && !wanted_.empty(); ++at) {
    auto& file = at->second;
    if (file.has_proof) {
      wanted_.erase(file.id);
    }
    file.wants_proof = wanted_.contains(file.id);
  }
}

}  // namespace hearth::home
