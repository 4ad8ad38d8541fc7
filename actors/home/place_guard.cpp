#include "actors/home/place_guard.hpp"

#include "actors/library/entries/artwork.hpp"
#include "actors/library/entries/motion_photos.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

namespace {

/// A cover that is embedded in a song or film tells no more than that file does.
bool has_photo_as_cover(const CatalogueStore& store, Slot file) {
  if (file == no_slot || store.at(file).art_path == TextId::empty) {
    return false;
  }
  if (const auto cover = cover_file(store, store.at(file)); cover != no_slot) {
    return is_from_camera(store.item(cover));
  }
  const auto name = split_path(store.text(store.at(file).art_path)).second;
  return artwork_name(name) != ArtworkName::certain;
}

Withheld rule_for(const PlaceGuard& guard, const ItemId& item) {
  const auto file = guard.store.find(file_holding(guard.store, item));
  return file != no_slot && guard.store.is_in(guard.originals, file) ? Withheld::nothing
                                                                     : guard.rule;
}

/// Whether the words of `query` are all in what a guest is shown of a photo or a clip.
bool shows_words(const Item& item, const std::string& query) {
  const auto shown = fold_letters(item.context.file_name + ' ' + item.details.tag("camera"));
  return std::ranges::all_of(split_at_any(fold_letters(query), " "), [&shown](const auto& word) {
    return shown.find(word) != std::string::npos;
  });
}

}  // namespace

Result<LibraryAnswer> PlaceGuard::describe(Result<LibraryAnswer> answer) const {
  auto* page = answer ? std::get_if<ItemsPage>(&answer.value()) : nullptr;
  if (page == nullptr || rule == Withheld::nothing) {
    return answer;
  }
  for (auto& item : page->items) {
    const auto own_rule = rule_for(*this, item.id);
    describe_rendered(item, own_rule);
    if (own_rule != Withheld::nothing && has_photo_as_cover(store, store.find(item.id))) {
      item.art_extension.clear();
    }
  }
  return answer;
}

ConcealsMatch PlaceGuard::conceals() const {
  if (rule == Withheld::nothing) {
    return {};
  }
  return [guard = *this](const ItemId& id, const std::string& words) {
    const auto slot = guard.store.find(id);
    if (slot == no_slot || guard.store.at(slot).kind == ItemKind::audio) {
      return false;
    }
    auto item = guard.store.item(slot);
    item.context.file_name = display_name(guard.store.at(slot).name());
    return withholds(rule_for(guard, id), item) && !shows_words(item, words);
  };
}

FoundStream PlaceGuard::admit(const StreamRequest& request, FoundStream found) const {
  if (rule == Withheld::nothing || found.header.error != 0 ||
      rule_for(*this, request.item) == Withheld::nothing) {
    return found;
  }
  auto& item = found.source.item;
  if (const auto file = store.find(item.id); file != no_slot) {
    item.context.file_name = store.at(file).name();
  }
  const auto format = request.rendition.format;
  bool may_tell = withholds(rule, item);
  if (format != RenditionFormat::original) {
    // Drones and dashcams write their position into subtitles.
    may_tell = may_hold_place(item) &&
               (format == RenditionFormat::webvtt || format == RenditionFormat::srt ||
                request.rendition.burnt_subtitle);
  } else if (request.part == StreamPart::art) {
    may_tell = may_tell || rule == Withheld::all_but_songs ||
               has_photo_as_cover(store, store.find(item.id));
  }
  if (may_tell) {
    return {
        {.error = static_cast<std::uint16_t>(ErrorCode::not_allowed), .version = {}, .mime = {}},
        {}};
  }
  if (item.kind == ItemKind::video && may_hold_place(item)) {
    describe_rendered(item, rule);  // A conversion of its sound is tagged from this description.
  }
  return found;
}

bool has_recordings(const std::vector<Slot>& files, const CatalogueStore& store, bool with_covers) {
  return std::ranges::any_of(files, [&](Slot file) {
    if (with_covers && has_photo_as_cover(store, file)) {
      return true;
    }
    if (const auto kind = store.at(file).kind; kind != ItemKind::image && kind != ItemKind::video) {
      return false;
    }
    auto item = store.item(file);
    item.context.file_name = store.at(file).name();
    return may_hold_place(item);
  });
}

Grant with_place_rule(Grant link, const LibraryMachine& library) {
  if (link.place == PlaceRule::unstated && !link.hides_originals) {
    const auto files = library.files_of(link.item);
    const bool awaits_its_file = files.empty() && !link.extension.empty();
    link.place = awaits_its_file || has_recordings(files, library.store(), /*with_covers=*/true)
                     ? PlaceRule::shown
                     : PlaceRule::hidden_since_upgrade;
  }
  return link;
}

}  // namespace hearth::home
