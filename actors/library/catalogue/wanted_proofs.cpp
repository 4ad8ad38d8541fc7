#include "actors/library/catalogue/wanted_proofs.hpp"

namespace hearth::home {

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
