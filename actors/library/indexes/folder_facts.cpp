#include "actors/library/indexes/folder_facts.hpp"

#include "actors/library/entries/film_files.hpp"
#include "actors/library/entries/music_tags.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/indexes/library_view.hpp"
#include "actors/library/names/photo_numbering.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <tuple>

namespace hearth::home {

namespace {

constexpr std::size_t picture_subfolders_max = 3;

bool are_numbered_albums(const CatalogueStore& store, const std::vector<Slot>& children) {
  std::vector<std::tuple<TextId, std::uint32_t, std::uint32_t>> tracks;
  for (const auto slot : children) {
    if (const auto& entry = store.at(slot); entry.kind == ItemKind::audio && entry.track != 0) {
      tracks.emplace_back(entry.album, std::max(entry.disc, 1U), entry.track);
    }
  }
  std::sort(tracks.begin(), tracks.end());
  std::size_t albums = 1;
  for (std::size_t i = 1; i < tracks.size(); ++i) {
    if (tracks[i] == tracks[i - 1]) {
      return false;
    }
    albums += std::get<TextId>(tracks[i]) == std::get<TextId>(tracks[i - 1]) ? 0U : 1U;
  }
  return tracks.size() >= 2 * albums;
}

/// Whether most files are photos and clips with a date. Clips alone may be a course or a show.
bool are_dated_photos(const CatalogueStore& store, const std::vector<Slot>& children) {
  std::ptrdiff_t surplus = 0;
  bool has_photo = false;
  for (const auto slot : children) {
    if (const auto& entry = store.at(slot); entry.is_media()) {
      const bool is_image = entry.kind == ItemKind::image;
      const bool is_slide = is_image || film_facts(entry).role == VideoRole::clip ||
                            film_facts(entry).role == VideoRole::motion;
      surplus += is_slide && entry.has_taken_at ? 1 : -1;
      has_photo = has_photo || (is_image && entry.has_taken_at);
    }
  }
  return has_photo && surplus >= 0;
}

bool are_numbered_on_purpose(const CatalogueStore& store, const std::vector<Slot>& children) {
  PhotoNumbering numbering;
  for (const auto slot : children) {
    if (const auto& entry = store.at(slot); entry.kind == ItemKind::image) {
      numbering.add(name_stem(entry.name()));
    }
  }
  return numbering.is_on_purpose();
}

bool may_be_portrait(const StoredEntry& entry) {
  const auto stem = entry.kind == ItemKind::image ? ascii_lower(name_stem(entry.name())) : "";
  return stem == "artist" || stem == "folder" || stem == "poster" || stem == "thumb";
}

void note_portrait(const CatalogueStore& store, Slot image, FolderFacts::Portraits& portraits) {
  const auto name = store.at(image).name();
  auto& best = ascii_lower(name_stem(name)) == "artist" ? portraits.of_artist : portraits.of_folder;
  if (best == no_slot || name < store.at(best).name()) {
    best = image;
  }
}

}  // namespace

std::string plain_name(std::string_view name) {
  auto letters = fold_letters(without_article(name));
  std::erase_if(letters, [](char c) {
    return static_cast<unsigned char>(c) < 0x80 && (c < '0' || c > '9') && (c < 'a' || c > 'z');
  });
  return letters.empty() ? std::string(name) : letters;
}

void FolderFacts::touch(const CatalogueStore& store, Slot slot, bool is_present) {
  const bool is_portrait = is_present && may_be_portrait(store.at(slot));
  if (portrait_files_.erase(slot) != 0 || is_portrait ||
      (is_present && store.at(slot).is_folder())) {
    portraits_by_name_.reset();
  }
  if (is_portrait) {
    portrait_files_.insert(slot);
  }
  if (facts_.empty()) {
    return;
  }
  facts_.erase(slot);
  if (const auto former = counted_in_.get(slot)) {
    facts_.erase(*former);
  }
  if (store.is_used(slot)) {
    facts_.erase(store.find(store.at(slot).parent));
  }
}

std::vector<Slot> FolderFacts::portraits_named(const CatalogueStore& store, const Item& artist) {
  if (!portraits_by_name_) {
    portraits_by_name_.emplace();
    for (const auto image : portrait_files_) {
      if (const auto folder = store.find(store.at(image).parent); folder != no_slot) {
        portraits_by_name_->emplace(plain_name(store.at(folder).title()), image);
      }
    }
  }
  std::vector<Slot> images;
  for (const auto& name : std::set{plain_name(artist.title), plain_name(sort_name_of(artist))}) {
    for (auto [at, end] = portraits_by_name_->equal_range(name); at != end; ++at) {
      images.push_back(at->second);
    }
  }
  return images;
}

bool FolderFacts::advance(const CatalogueStore& store, const LibraryScope& scope,
                          WorkBudget& budget) {
  for (; next_unread_ < store.slot_count() && budget.has_room(); budget.spend(1)) {
    const auto slot = next_unread_++;
    if (store.is_used(slot) && store.at(slot).is_folder() && store.is_in(scope, slot)) {
      budget.spend(of(store, scope, store.at(slot).id).child_count);
    }
  }
  return next_unread_ == store.slot_count();
}

FolderFacts::Facts& FolderFacts::of(const CatalogueStore& store, const LibraryScope& scope,
                                    const ItemId& folder) {
  const auto within = store.parent_within(folder);
  const auto own = store.find(within);
  const auto [cached, is_new] = facts_.try_emplace(own);
  auto& facts = cached->second;
  if (!is_new) {
    return facts;
  }
  // Audio files rank before images, so a track's cover art is preferred to scans of the booklet.
  const auto rank = [&store](Slot slot) {
    return std::tuple(store.at(slot).kind, store.at(slot).name());
  };
  auto& subfolders = facts.first_subfolders;
  for (const auto slot : store.children(within)) {
    if (!store.is_in(scope, slot)) {
      continue;  // While a folder moves into the scope, a child may still have its old path.
    }
    const auto& entry = store.at(slot);
    counted_in_[slot] = own;
    if (may_be_portrait(entry)) {
      note_portrait(store, slot, facts.portraits);
    }
    facts.child_count += entry.is_playlist() || !splits_.is_listed(store, slot) ? 0U : 1U;
    if (entry.is_folder()) {
      subfolders.insert(std::ranges::upper_bound(subfolders, rank(slot), {}, rank), slot);
      subfolders.resize(std::min(subfolders.size(), picture_subfolders_max));
    } else if (has_picture(store, scope, entry) &&
               (facts.picture == no_slot || rank(slot) < rank(facts.picture))) {
      facts.picture = slot;
    }
  }
  return facts;
}

const ShotNames& FolderFacts::shot_names(const CatalogueStore& store, const LibraryScope& scope,
                                         const ItemId& folder) {
  auto& names = of(store, scope, folder).shot_names;
  if (!names) {
    auto files = store.children(store.parent_within(folder));
    // A change outside the scope would not end this cache.
    std::erase_if(files, [&](Slot slot) { return !store.is_in(scope, slot); });
    names = std::make_unique<ShotNames>(shot_names_of(store, files));
    names->shrink_to_fit();
  }
  return *names;
}

Slot FolderFacts::picture(const CatalogueStore& store, const LibraryScope& scope,
                          const ItemId& folder, unsigned depth) {
  const auto& facts = of(store, scope, folder);
  auto found = facts.picture;
  for (const auto subfolder : facts.first_subfolders) {
    if (found == no_slot && depth > 0) {
      found = picture(store, scope, store.at(subfolder).id, depth - 1);
    }
  }
  return found;
}

FolderOrder FolderFacts::order(const CatalogueStore& store, const LibraryScope& scope,
                               const ItemId& folder) {
  auto& known = of(store, scope, folder).order;
  if (!known) {
    auto children = store.children(store.parent_within(folder));
    std::erase_if(children, [&](Slot slot) { return !splits_.is_listed(store, slot); });
    known = are_numbered_albums(store, children) ? FolderOrder::track : FolderOrder::name;
    if (are_dated_photos(store, children) && !are_numbered_on_purpose(store, children)) {
      known = FolderOrder::time;
    }
  }
  return *known;
}

}  // namespace hearth::home
