#include "actors/library/lists/container_files.hpp"

#include "actors/library/entries/artwork.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/lists/library_lists.hpp"
#include "actors/library/names/text_folding.hpp"

#include <algorithm>
#include <map>
#include <string_view>

namespace hearth::home {

namespace {

/// Limits the items visited in one expansion. A limit on files alone misses empty containers.
constexpr std::size_t expansion_steps_max = 10 * playlist_items_max;

struct PendingRef {
  Ref ref;
  const LibraryGroup* holder;  ///< The artist or genre whose expansion led to `ref`, or null.
};

const LibraryGroup* holder_for_members(const LibraryItems& items, const PendingRef& container) {
  if (!container.ref.is_group()) {
    return nullptr;
  }
  const auto& group = items.groups().at(container.ref.slot());
  if (!group.albums.empty() && group.collection != Collection::series) {
    return &group;
  }
  return container.holder;
}

}  // namespace

bool is_track_of(const LibraryItems& items, const LibraryGroup& holder, Slot track) {
  const auto is_holder = [name = tag_key(holder.title)](auto other) {
    return tag_key(other) == name;
  };
  const auto& store = items.store();
  if (holder.collection == Collection::genre) {
    return std::ranges::any_of(genres_in(store.text(store.at(track).genre)), is_holder);
  }
  return std::ranges::any_of(artists_in(store.text(store.at(track).artist)), is_holder) ||
         std::ranges::any_of(items.groups().credits(store, track), [&](const auto& credit) {
           return (holder.lists_credits || credit.role <= ArtistRole::album_artist) &&
                  is_holder(std::string_view(credit.name));
         });
}

Result<std::vector<ItemId>> expand_containers(const LibraryItems& items,
                                              const std::vector<ItemId>& ids) {
  std::vector<PendingRef> stack;
  for (const auto& id : ids) {
    const auto missing = items.find_missing(id);
    HEARTH_TRY_VALUE(ref, missing && items.view().known()->at(missing->slot()).is_media()
                              ? *missing
                              : items.look_up(id));
    stack.push_back({ref, nullptr});
  }
  std::ranges::reverse(stack);
  const auto& store = items.store();
  std::vector<ItemId> files;
  ArtworkJudge artwork(store);
  std::size_t steps = 0;
  // Each list is opened once: even an empty one, such as a playlist of missing items, can be slow.
  std::map<ItemId, Refs> opened;
  const auto push_members = [&](const PendingRef& next) {
    const auto* holder = holder_for_members(items, next);
    const auto [at, is_new] = opened.try_emplace(items.id(next.ref));
    auto& members = at->second;
    if (is_new) {
      const auto list = open_list(items, {next.ref});
      members = list.sorted();
    }
    std::for_each(members.rbegin(), members.rend(), [&](Ref ref) {
      if (!ref.is_entry() || !artwork.hides(store.at(ref.slot()))) {
        stack.push_back({ref, holder});
      } else {
        ++steps;
      }
    });
  };
  for (; !stack.empty(); ++steps) {
    const auto next = stack.back();
    stack.pop_back();
    if (next.ref.is_missing()) {
      files.push_back(items.id(next.ref));
    } else if (!items.is_media(next.ref)) {
      push_members(next);
    } else if (const auto& entry = store.at(next.ref.slot());
               next.holder == nullptr || entry.kind != ItemKind::audio ||
               is_track_of(items, *next.holder, next.ref.slot())) {
      files.push_back(entry.id);
    }
    if (files.size() > playlist_items_max || steps > expansion_steps_max) {
      return Error{ErrorCode::value_invalid,
                   "a list holds at most 10000 items: give fewer items or smaller folders"};
    }
  }
  return files;
}

}  // namespace hearth::home
