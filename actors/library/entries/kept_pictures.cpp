#include "actors/library/entries/kept_pictures.hpp"

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/entries/item_trace.hpp"
#include "actors/library/names/stable_hash.hpp"

#include <array>

namespace hearth::home {

namespace {

constexpr std::string_view kept_tag_prefix = "kept:";
constexpr std::array<std::string_view, 4> kept_picture_names{"cover", "backdrop", "series",
                                                             "season"};
/// A stored picture's id is its video's id with the last byte changed. The change encodes the kind
/// and the path's hash modulo this, so a new picture usually gets a URL that no browser has cached.
constexpr std::size_t kept_variants = 63;

ItemId with_difference(ItemId id, std::size_t difference) {
  id.bytes.back() = static_cast<std::uint8_t>(id.bytes.back() ^ (difference + 1));
  return id;
}

}  // namespace

std::string kept_picture_tag(KeptPicture kind) {
  return std::string(kept_tag_prefix).append(kept_picture_names.at(static_cast<std::size_t>(kind)));
}

ItemId kept_picture_id(const CatalogueStore& store, Slot video, KeptPicture kind) {
  const auto path = store.tag(video, kept_picture_tag(kind));
  const auto variant = stable_hash(path) % kept_variants;
  return path.empty() ? ItemId{}
                      : with_difference(store.at(video).id, variant * kept_picture_names.size() +
                                                                static_cast<std::size_t>(kind));
}

bool has_kept_pictures(const Item& stored) {
  const auto tag = stored.details.tags.lower_bound(kept_tag_prefix);
  return tag != stored.details.tags.end() && tag->first.starts_with(kept_tag_prefix);
}

void hide_kept_pictures(Item& video, bool has_own_cover) {
  if (video.kind != ItemKind::video) {
    return;
  }
  auto& tags = video.details.tags;
  if (!has_own_cover && tags.contains(kept_picture_tag(KeptPicture::cover))) {
    video.art_extension = "jpg";
  }
  std::erase_if(tags, [](const auto& tag) { return tag.first.starts_with(kept_tag_prefix); });
}

std::optional<FoundPicture> find_kept_picture(const CatalogueStore& store,
                                              const LibraryScope& scope, const ItemId& id) {
  const auto kinds = kept_picture_names.size();
  for (std::size_t difference = 0; difference < kept_variants * kinds; ++difference) {
    const auto slot = store.find(with_difference(id, difference));
    if (slot == no_slot || !store.is_in(scope, slot)) {
      continue;
    }
    const auto path =
        store.tag(slot, kept_picture_tag(static_cast<KeptPicture>(difference % kinds)));
    if (path.empty()) {
      continue;
    }
    FoundPicture found{{}, store.at(slot).id, std::string(path)};
    found.item.id = found.item.context.picture = id;
    found.item.kind = ItemKind::image;
    found.item.title = store.at(slot).title();
    found.item.version = store.at(slot).version;
    found.item.mime = "image/jpeg";
    found.item.extension = found.item.art_extension = "jpg";
    return found;
  }
  return std::nullopt;
}

}  // namespace hearth::home
