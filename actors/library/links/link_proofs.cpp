#include "actors/library/links/link_proofs.hpp"

#include "actors/library/entries/cue_tracks.hpp"
#include "actors/library/links/given_files.hpp"
#include "actors/library/links/link_contents.hpp"

#include <algorithm>

namespace hearth::home {

namespace {

bool renders_photos(const Grant& link) {
  return link.hides_originals || link.place >= PlaceRule::hidden;
}

}  // namespace

void forget_unusable_proofs(Grant& link) {
  const auto forget = [&link](auto& content) {
    content.proof = content.sound != 0 || renders_photos(link) ? content.proof : 0;
  };
  std::ranges::for_each(link.reach.files, forget);
  std::ranges::for_each(link.contents, forget);
}

std::vector<Slot> files_lacking_proof(const Grant& link, const LibraryItems& items) {
  const auto may_lack = [&link](const GivenFile& row) {
    return row.proof == 0 && (row.sound != 0 || renders_photos(link));
  };
  const auto ref = items.find(link.item);
  if (!ref || std::ranges::none_of(link.reach.files, may_lack)) {
    return {};
  }
  auto files = ref->is_group() ? files_of_link(link, items).given : files_shown(*ref, link, items);
  const auto& store = items.store();
  for (auto& file : files) {
    file = image_of(store, file);
  }
  std::erase_if(files, [&](Slot file) {
    const auto& entry = store.at(file);
    const bool is_rendered = renders_photos(link) && entry.kind == ItemKind::image;
    return entry.proof != 0 || (entry.sound == 0 && !is_rendered);
  });
  return files;
}

}  // namespace hearth::home
