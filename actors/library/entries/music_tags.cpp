#include "actors/library/entries/music_tags.hpp"

#include "actors/library/entries/item_trace.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <utility>

namespace hearth::home {

namespace {

using NameViews = std::vector<std::string_view>;

std::string_view value_in(const TextTags& tags, std::string_view name) {
  const auto found = tags.find(name);
  return found == tags.end() ? std::string_view() : found->second;
}

/// Splits a tag into names. ID3v2.3 joins them with "/", but short parts as in "AC/DC" stay joined.
NameViews people_in(std::string_view tag) {
  auto names = split_tag(tag, {";", " / "});
  if (names.size() == 1 && names.front().find('/') == std::string_view::npos) {
    return names;
  }
  NameViews people;
  for (const auto name : names) {
    auto parts = split_tag(name, {"/"});
    const auto is_no_name = [](std::string_view part) {
      return part.size() <= 2 || std::ranges::count(part, '(') != std::ranges::count(part, ')');
    };
    if (std::ranges::any_of(parts, is_no_name)) {
      parts = {name};
    }
    people.insert(people.end(), parts.begin(), parts.end());
  }
  return people;
}

/// Splits a sort tag into names. If it gets fewer than `count`, it also splits at words like "and".
NameViews sort_names_in(std::string_view tag, std::size_t count) {
  auto names = artists_in(tag);
  if (names.size() < count) {
    names = split_tag(tag, {";", "/", " feat. ", " ft. ", " featuring ", " & ", " and ", " with ",
                            " vs. ", " x ", " + "});
  }
  return names;
}

/// Adds a credit for each name. Sort names and ids are used only if there is exactly one per name.
void add_credited(ArtistRole role, const NameViews& names, std::string_view sort_tag,
                  std::string_view id_tag, std::vector<ArtistCredit>& credits) {
  const auto sort_names = sort_names_in(sort_tag, names.size());
  const auto ids = split_tag(id_tag, {";", "/"});
  for (std::size_t i = 0; i < names.size(); ++i) {
    ArtistCredit credit{role, std::string(names[i])};
    credit.sort_name = sort_names.size() == names.size() ? sort_names[i] : "";
    credit.musicbrainz_id = ids.size() == names.size() ? ids[i] : "";
    const auto open = credit.name.find(" (");
    if (role == ArtistRole::performer && open != std::string::npos && credit.name.ends_with(')')) {
      credit.instrument = credit.name.substr(open + 2, credit.name.size() - open - 3);
      credit.name.resize(open);
    }
    credits.push_back(std::move(credit));
  }
}

/// Gives artists who share a name with another artist their distinct id, if `namesakes` lists it.
/// Credits with that name but no MusicBrainz id get it too, as roles like composer never have one.
void name_namesakes(const std::vector<ItemId>& namesakes, std::vector<ArtistCredit>& credits) {
  for (const auto& credit : credits) {
    const auto id = namesake_id(credit.name, artist_identity(credit.musicbrainz_id));
    if (credit.id.is_zero() || std::ranges::find(namesakes, id) == namesakes.end()) {
      continue;
    }
    for (auto& other : credits) {
      if (other.name == credit.name &&
          (other.musicbrainz_id.empty() || other.musicbrainz_id == credit.musicbrainz_id)) {
        other.id = id;
      }
    }
  }
}

std::optional<double> decimal_in(std::string_view text) {
  text.remove_prefix(text.starts_with('+') ? 1 : 0);
  double value = 0;
  const auto read = std::from_chars(text.data(), text.data() + text.size(), value);
  return read.ec == std::errc() && std::isfinite(value) ? std::optional(value) : std::nullopt;
}

}  // namespace

std::vector<std::string_view> role_names(std::uint32_t roles) {
  NameViews names;
  for (const auto name : artist_role_names) {
    if ((roles & 1U) != 0) {
      names.push_back(name);
    }
    roles >>= 1U;
  }
  return names;
}

std::vector<std::string_view> performers_in(std::string_view credit, std::string_view list) {
  NameViews names;
  for (const auto name : split_tag(list, {";"})) {
    const auto parts =
        credit.find(name) == std::string_view::npos ? people_in(name) : artists_in(name);
    names.insert(names.end(), parts.begin(), parts.end());
  }
  return names.empty() ? artists_in(credit) : names;
}

std::vector<RoleTags> role_tags(std::string_view artist, std::string_view album_artist,
                                std::string_view tagged,
                                const std::function<std::string_view(std::string_view)>& tag) {
  std::vector<RoleTags> roles;
  roles.reserve(artist_role_names.size());
  roles.push_back(
      {ArtistRole::artist, artist, tag("artists"), tag("artistsort"), tag("musicbrainz_artistid")});
  roles.push_back({ArtistRole::album_artist, album_artist});
  // Use the track's own album artist tags (ids, sort names) only if they are about `album_artist`.
  if (tagged.empty() ? album_artist != various_artists : tagged == album_artist) {
    roles.back() = {ArtistRole::album_artist, album_artist, tag("albumartists"),
                    tag("albumartistsort"), tag("musicbrainz_albumartistid")};
  }
  for (auto at = roles.size(); at < artist_role_names.size(); ++at) {
    const auto role = static_cast<ArtistRole>(at);
    if (const auto names = tag(role_name(role)); !names.empty()) {
      roles.push_back({role, names, {}, role == ArtistRole::composer ? tag("composersort") : ""});
    }
  }
  return roles;
}

std::vector<ArtistCredit> credits_in(const std::vector<RoleTags>& roles) {
  std::vector<ArtistCredit> credits;
  credits.reserve(roles.size() + 2);
  for (const auto& each : roles) {
    add_credited(each.role,
                 each.role <= ArtistRole::album_artist ? performers_in(each.credit, each.list)
                                                       : people_in(each.credit),
                 each.sort_names, each.musicbrainz_ids, credits);
  }
  return credits;
}

std::uint32_t artist_identity(std::string_view musicbrainz_id) {
  const auto hash = stable_hash(ascii_lower(musicbrainz_id));
  return musicbrainz_id.empty() ? 0 : static_cast<std::uint32_t>(hash >> 32U) | 1U;
}

ItemId namesake_id(std::string_view name, std::uint32_t identity) {
  return group_id(Collection::artist, name, std::to_string(identity));
}

std::vector<ArtistCredit> credits_of(const Item& item) {
  const bool is_track = item.kind == ItemKind::audio;
  if (!is_track && item.collection != Collection::album) {
    return {};
  }
  const auto& context = item.context;
  const auto& album_artist =
      context.album_artist.empty() ? item.details.album_artist : context.album_artist;
  const std::string_view artist = item.artist.empty() ? album_artist : item.artist;
  auto credits = credits_in(
      role_tags(is_track ? artist : std::string_view(), album_artist, item.details.album_artist,
                [&item](std::string_view name) { return value_in(item.details.tags, name); }));
  // A credit gets an id only if the user can browse to that artist. A share link allows none, and
  // an item without `context.album_artist` only artists and album artists.
  const auto last_role =
      context.album_artist.empty() ? ArtistRole::album_artist : ArtistRole::narrator;
  // An id is reused from a credit of the same name this far back. Beyond that, hashing is cheaper.
  constexpr std::ptrdiff_t compared_max = 16;
  for (auto at = credits.begin(); at != credits.end(); ++at) {
    if (!context.artist.is_zero() && at->role <= last_role) {
      const auto same = std::ranges::find(at - std::min(at - credits.begin(), compared_max), at,
                                          at->name, &ArtistCredit::name);
      at->id = same != at ? same->id : group_id(Collection::artist, at->name);
    }
  }
  if (!context.namesakes.empty()) {
    name_namesakes(context.namesakes, credits);
  }
  return credits;
}

std::string_view without_article(std::string_view name) {
  const auto space = name.substr(0, 4).find(' ');
  if (space == std::string_view::npos || space + 1 == name.size()) {
    return name;
  }
  static const auto articles = " " + ascii_lower(ignored_articles) + " ";
  const bool is_article =
      articles.find(" " + ascii_lower(name.substr(0, space + 1))) != std::string::npos;
  return is_article ? name.substr(space + 1) : name;
}

std::string_view sort_name_of(const Item& item) {
  const auto& tags = item.details.tags;
  const auto tagged = value_in(tags, item.collection == Collection::artist  ? "artistsort"
                                     : item.collection == Collection::album ? "albumsort"
                                                                            : "titlesort");
  const bool drops_article =
      item.details.film.role == VideoRole::film ||
      (item.kind == ItemKind::container &&
       (item.collection == Collection::artist || item.collection == Collection::album ||
        item.collection == Collection::series || item.collection == Collection::folder));
  return !tagged.empty()
             ? tagged
             : (drops_article ? without_article(item.title) : std::string_view(item.title));
}

std::vector<std::string_view> values_of(const ItemDetails& details, std::string_view tag) {
  const auto value = value_in(details.tags, tag);
  const bool may_have_slashes = tag != "releasetype" && tag != "isrc" && tag != "mood";
  return may_have_slashes ? split_tag(value, {";"}) : split_tag(value, {";", "/"});
}

TagDate tagged_date(const ItemDetails& details, std::string_view tag) {
  TagDate date{tag == "date" ? details.year : 0};
  auto text = value_in(details.tags, tag);
  for (auto* part : {&date.year, &date.month, &date.day}) {
    const auto* end = std::from_chars(text.data(), text.data() + text.size(), *part).ptr;
    text.remove_prefix(std::min(text.size(), static_cast<std::size_t>(end - text.data()) + 1));
  }
  return date;
}

ReplayGain replay_gain_of(const ItemDetails& details) {
  return {decimal_in(value_in(details.tags, "replaygain_track_gain")),
          decimal_in(value_in(details.tags, "replaygain_album_gain")),
          decimal_in(value_in(details.tags, "replaygain_track_peak")),
          decimal_in(value_in(details.tags, "replaygain_album_peak"))};
}

}  // namespace hearth::home
