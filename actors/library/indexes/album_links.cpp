#include "actors/library/indexes/album_links.hpp"

#include "actors/library/entries/tag_values.hpp"
#include "actors/library/names/packed_tags.hpp"

#include <range/v3/range/conversion.hpp>
#include <range/v3/view/map.hpp>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

namespace hearth::home {

namespace {

std::vector<std::string_view> tag_texts(const CatalogueStore& store, const StoredEntry& entry) {
  const auto parts = store.tag_parts(entry);
  std::vector<std::string_view> texts(parts.size());
  for (std::size_t at = 0; at < parts.size(); ++at) {
    texts[at] = store.text(parts[at]);
  }
  return texts;
}

void take_credit(const ArtistCredit& credit, Slot track, AlbumLink& link) {
  link.roles |= role_bit(credit.role);
  link.identity = link.identity != 0 ? link.identity : artist_identity(credit.musicbrainz_id);
  if (!link.has_sort_name && (!credit.sort_name.empty() || !credit.musicbrainz_id.empty())) {
    link.witness = track;
    link.has_sort_name = !credit.sort_name.empty();
  }
}

}  // namespace

void AlbumLinks::read(const std::vector<Slot>& tracks, const LinkTo& link) const {
  // Keeps one track per distinct set of tags, ordered by tag text so that slot order has no effect.
  using Texts = std::tuple<std::string_view, std::string_view, std::string_view,
                           std::vector<std::string_view>>;
  std::map<Texts, Slot> credited;
  std::map<std::string_view, std::uint32_t> genres;
  for (const auto file : tracks) {
    const auto& entry = store_.at(file);
    credited.try_emplace({store_.text(entry.artist), credits_.credit(store_, file),
                          store_.text(entry.album_artist), tag_texts(store_, entry)},
                         file);
    ++genres[store_.text(entry.genre)];
  }
  read_artists(credited | ranges::views::values | ranges::to<std::vector>(), link);
  for (const auto& [tag, count] : genres) {
    std::set<const AlbumLink*> counted;  // Avoids counting a genre twice if a tag repeats it.
    for (const auto name : genres_in(tag)) {
      auto& linked = link(Collection::genre, name);
      linked.tracks += counted.insert(&linked).second ? count : 0;
    }
  }
}

/// An album's tracks repeat most tags and names, so each distinct one is parsed only once.
void AlbumLinks::read_artists(const std::vector<Slot>& tracks, const LinkTo& link) const {
  std::set<RoleTags> read;
  std::set<std::string_view> whole_tags;
  std::map<std::string, AlbumLink*, std::less<>> links;
  const auto link_to = [&](std::string_view name) -> AlbumLink& {
    auto at = links.find(name);
    at = at != links.end() ? at : links.emplace(name, &link(Collection::artist, name)).first;
    return *at->second;
  };
  for (const auto track : tracks) {
    auto roles = roles_of(track);
    std::erase_if(roles, [&read](const RoleTags& each) { return !read.insert(each).second; });
    for (const auto& credit : credits_in(roles)) {
      take_credit(credit, track, link_to(credit.name));
    }
    // The plain artist tags are linked too, so their ids resolve even if "artists" overrides them.
    const std::string_view artist = store_.text(store_.at(track).artist);
    for (const auto tag : {artist, credits_.own_credit(store_, track)}) {
      if (whole_tags.insert(tag).second) {
        std::ranges::for_each(artists_in(tag), link_to);
      }
    }
  }
}

std::string_view AlbumLinks::album_artist(Slot track) const {
  const auto credit = credits_.credit(store_, track);
  return main_artist(credit).empty() ? unknown_artist : credit;
}

std::vector<RoleTags> AlbumLinks::roles_of(Slot track) const {
  const auto& entry = store_.at(track);
  // `tag_parts` omits the per-track tags (`TagLevel::track`), but none of those names an artist.
  const auto parts = store_.tag_parts(entry);
  std::vector<PackedTags::Tag> tags;
  tags.reserve(std::size(text_tags) / 2);
  for (std::size_t at = 0; at < parts.size(); ++at) {
    for (PackedTags packed(store_.text(parts[at])); packed.has_next();) {
      if (const auto tag = packed.next(); at != 0 || is_about_album_artist(tag.name)) {
        tags.push_back(tag);
      }
    }
  }
  const auto credit = album_artist(track);
  const std::string_view artist = store_.text(entry.artist);
  return role_tags(artist.empty() ? credit : artist, credit, store_.text(entry.album_artist),
                   [&tags](std::string_view name) {
                     const auto found = std::ranges::find(tags, name, &PackedTags::Tag::name);
                     return found == tags.end() ? std::string_view() : found->value;
                   });
}

}  // namespace hearth::home
