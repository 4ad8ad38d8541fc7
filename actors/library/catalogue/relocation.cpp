#include "actors/library/catalogue/relocation.hpp"

#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "actors/library/names/text_folding.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

bool relocate(const std::string& former, const std::string& folder,
              const std::vector<std::uint64_t>& layout, const CatalogueMachine& catalogue,
              const WriteEvent& write) {
  const auto& store = catalogue.store();
  const auto slots = catalogue.slots_in({former});
  std::size_t files = 0;
  std::size_t found = 0;
  for (const auto slot : slots) {
    if (!store.at(slot).is_folder()) {
      ++files;
      found +=
          std::ranges::binary_search(layout, stable_hash(store.path(slot), store.at(slot).size))
              ? 1U
              : 0U;
    }
  }
  if (2 * found <= files) {
    return false;
  }
  for (const auto slot : slots) {
    auto entry = store.entry(slot);
    // If half or more of the files in `folder` are new, the media folder itself does not keep its
    // id. Otherwise a share of the old folder would expose the new files.
    if (entry.path.empty() && 2 * found <= layout.size()) {
      continue;
    }
    entry.folder = folder;
    auto& mount = entry.disk.mount_bytes;
    mount = static_cast<std::uint16_t>(mount == 0 ? 0 : mount - former.size() + folder.size());
    if (entry.path.empty()) {
      entry.item.title = display_name(split_path(folder).second);
    }
    write(ItemChanged{std::move(entry)});
  }
  return true;
}

}  // namespace hearth::home
