#include "actors/library/indexes/namesakes.hpp"

#include "actors/library/entries/music_tags.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/indexes/library_groups.hpp"

#include <algorithm>
#include <iterator>
#include <tuple>

namespace hearth::home {

namespace {

auto pass_album_on(std::deque<LibraryGroup>& groups, auto link, Slot from, Slot to) {
  const auto next = std::next(link);
  std::ranges::replace(groups[link->first].holders, from, to);
  groups[to].albums.insert(groups[from].albums.extract(link));
  return next;
}

}  // namespace

Slot Namesakes::first_of(Slot artist) const {
  const auto found = std::ranges::find(later_, artist, &Later::slot);
  return found == later_.end() ? artist : found->first;
}

void Namesakes::divide(std::deque<LibraryGroup>& groups, Slot first, const ArtistSlot& slot_of) {
  std::erase_if(later_, [&](const Later& each) {
    if (each.first != first) {
      return false;
    }
    auto& albums = groups[slot_of(each.id)].albums;
    for (auto link = albums.begin(); link != albums.end();) {
      link = pass_album_on(groups, link, each.slot, first);
    }
    return true;
  });
  auto& albums = groups[first].albums;
  const auto oldest = std::ranges::min_element(albums, {}, [&groups](const auto& each) {
    const auto& album = groups[each.first];
    return std::tuple(each.second.identity == 0, album.added_at_ms, album.id);
  });
  for (auto link = albums.begin(); link != albums.end();) {
    const auto identity = link->second.identity;
    if (identity == 0 || identity == oldest->second.identity) {
      ++link;
      continue;
    }
    const auto id = namesake_id(link->second.spelling, identity);
    const auto slot = slot_of(id);
    if (groups[slot].albums.empty()) {
      // Keeps these same-named artists sorted by id, so results do not depend on insertion order.
      later_.insert(std::ranges::upper_bound(later_, id, {}, &Later::id),
                    {id, first, slot, identity});
    }
    link = pass_album_on(groups, link, first, slot);
  }
}

bool Namesakes::has(const ItemId& id) const {
  return std::ranges::find(later_, id, &Later::id) != later_.end();
}

std::vector<ItemId> Namesakes::named_in(const ItemDetails& details) const {
  std::vector<ItemId> ids;
  if (later_.empty()) {
    return ids;
  }
  const auto tags =
      details.tag("musicbrainz_artistid") + ";" + details.tag("musicbrainz_albumartistid");
  for (const auto musicbrainz_id : split_tag(tags, {";", "/"})) {
    const auto identity = artist_identity(musicbrainz_id);
    for (const auto& each : later_) {
      if (each.identity == identity && ids.size() < namesakes_max &&
          std::ranges::find(ids, each.id) == ids.end()) {
        ids.push_back(each.id);
      }
    }
  }
  return ids;
}

}  // namespace hearth::home
