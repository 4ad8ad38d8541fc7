#include "actors/library/works/hard_links.hpp"

#include "actors/library/entries/artwork.hpp"
#include "actors/library/entries/cue_tracks.hpp"
#include "actors/library/entries/film_files.hpp"
#include "actors/library/entries/scan_scope.hpp"
#include "actors/library/names/release_words.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

namespace hearth::home {

namespace {

/// The lowest is the name that a person or a library manager chose, rather than a release group or
/// a backup. Ties go by the folder, so that the files of one folder win together.
auto rank_of_name(const CatalogueStore& store, Slot slot) {
  const auto& entry = store.at(slot);
  const auto& facts = film_facts(entry);
  const std::string_view folder = store.text(entry.folder);
  const std::string_view directory = store.text(entry.directory);
  const auto place = ascii_lower(join_path(split_path(folder).second, directory));
  const bool is_video = entry.kind == ItemKind::video;
  const bool is_downloaded =
      std::ranges::any_of(std::initializer_list<std::string_view>{"download", "torrent", "seeding"},
                          [&place](std::string_view word) { return place.contains(word); }) ||
      (is_video && find_release_word(directory));
  // Lists leave out covers and theme music, and with such a name they would lose the file.
  const bool is_accessory = entry.kind == ItemKind::image
                                ? artwork_name(entry.name()) != ArtworkName::none
                                : ascii_lower(name_stem(entry.name())) == "theme";
  // The role comes first, because an episode must have a season to be shown in.
  return std::tuple(facts.role != VideoRole::episode, facts.role != VideoRole::film,
                    entry.is_unavailable, is_accessory, is_downloaded,
                    is_video && find_release_word(entry.name()), !entry.has_taken_at,
                    facts.plot.empty(), entry.art_extension == TextId::empty, folder, directory,
                    entry.name(), slot);
}

void sort_best_name_first(const CatalogueStore& store, std::vector<Slot>& names) {
  std::vector<std::pair<decltype(rank_of_name(store, 0)), Slot>> ranked;
  ranked.reserve(names.size());
  for (const auto name : names) {
    ranked.emplace_back(rank_of_name(store, name), name);
  }
  std::ranges::sort(ranked);
  std::ranges::transform(ranked, names.begin(), [](const auto& each) { return each.second; });
}

}  // namespace

std::vector<Slot> HardLinks::update(const CatalogueStore& store, const std::vector<Slot>& present,
                                    const std::vector<Slot>& absent) {
  std::map<File, bool> stale;  // Whether one of its names is in `present`.
  const auto erase = [&](Slot slot) {
    if (const auto known = files_.extract(slot)) {
      std::erase(names_[known.mapped()], slot);
      stale.try_emplace(known.mapped());
    }
  };
  std::ranges::for_each(absent, erase);
  for (const auto slot : present) {
    erase(slot);
    const auto& entry = store.at(slot);
    // The tracks of a disc image share its inode, and differ in their fingerprints.
    if (const auto& holder = store.at(image_of(store, slot));
        holder.disk.links != 0 && entry.is_media() && entry.fingerprint != 0) {
      const File file(holder.inode, holder.disk.links, holder.size, entry.fingerprint);
      files_.emplace(slot, file);
      names_[file].push_back(slot);
      stale[file] = true;
    }
  }
  std::vector<Slot> changed;
  for (const auto& [file, has_present] : stale) {
    auto& names = names_[file];
    if (names.size() > 1 || !has_present) {
      changed.insert(changed.end(), names.begin(), names.end());
    }
    if (names.size() > 1) {
      sort_best_name_first(store, names);
    } else if (names.empty()) {
      names_.erase(file);
    }
  }
  return changed;
}

const std::vector<Slot>& HardLinks::names_of(Slot name) const {
  static const std::vector<Slot> none;
  const auto file = files_.find(name);
  const auto& names = file == files_.end() ? none : names_.at(file->second);
  return names.size() > 1 ? names : none;
}

bool are_one_file(const StoredFields& one, const StoredFields& other) {
  return one.fingerprint != 0 && std::tie(one.inode, one.mtime_ns, one.fingerprint) ==
                                     std::tie(other.inode, other.mtime_ns, other.fingerprint);
}

}  // namespace hearth::home
