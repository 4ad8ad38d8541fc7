#pragma once
// What the text tags of a track, an album or an artist mean. Every protocol reads them here.

#include "messages/home/item.hpp"

#include <array>
#include <compare>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

inline constexpr std::string_view various_artists = "Various Artists";
inline constexpr std::string_view unknown_artist = "Unknown artist";
inline constexpr std::string_view unknown_album = "Unknown album";
/// A name without a sort tag is sorted without a leading article from this list.
inline constexpr std::string_view ignored_articles = "The El La Los Las Le Les";

/// The values are bit positions in `ItemContext::roles`, so add new roles only at the end.
enum class ArtistRole : std::uint8_t {
  artist,
  album_artist,
  composer,
  conductor,
  lyricist,
  writer,
  arranger,
  performer,
  producer,
  engineer,
  mixer,
  dj_mixer,
  remixer,
  narrator,
};

/// Indexed by `ArtistRole`. From "composer" on, each is also the name of a text tag.
inline constexpr auto artist_role_names = std::to_array<std::string_view>(
    {"artist", "albumartist", "composer", "conductor", "lyricist", "writer", "arranger",
     "performer", "producer", "engineer", "mixer", "djmixer", "remixer", "narrator"});

[[nodiscard]] constexpr std::uint32_t role_bit(ArtistRole role) {
  return 1U << static_cast<unsigned>(role);
}
/// The roles that make an album an artist's own, unlike credits such as composer or producer.
inline constexpr std::uint32_t main_roles =
    role_bit(ArtistRole::artist) | role_bit(ArtistRole::album_artist);
[[nodiscard]] constexpr std::string_view role_name(ArtistRole role) {
  return artist_role_names.at(static_cast<std::size_t>(role));
}
[[nodiscard]] std::vector<std::string_view> role_names(std::uint32_t roles);

/// One artist in one role on a track or album. The optional texts are empty if no tag gives them.
struct ArtistCredit {
  ArtistRole role = ArtistRole::artist;
  std::string name;
  std::string instrument = {};  ///< Set only for `ArtistRole::performer`.
  std::string sort_name = {};
  std::string musicbrainz_id = {};
  ItemId id = {};  ///< The artist's item id, or zero if the user cannot browse to the artist.
};

/// Hashes a MusicBrainz id, to tell artists of the same name apart. Returns zero for an empty id.
[[nodiscard]] std::uint32_t artist_identity(std::string_view musicbrainz_id);
/// The item id of an artist whose `name` already belongs to another artist. `identity` comes from
/// `artist_identity`. These ids are stored, so the formula must not change.
[[nodiscard]] ItemId namesake_id(std::string_view name, std::uint32_t identity);

/// The credits of a track or an album, by role. An album has only album artists.
[[nodiscard]] std::vector<ArtistCredit> credits_of(const Item& item);

/// The values of the tags that name the artists of one role. It does not own the texts.
struct RoleTags {
  ArtistRole role = ArtistRole::artist;
  std::string_view credit;
  std::string_view list = {};  ///< The tag "artists" or "albumartists". See `performers_in`.
  std::string_view sort_names = {};
  std::string_view musicbrainz_ids = {};
  friend auto operator<=>(const RoleTags&, const RoleTags&) = default;
};
/// Groups a track's artist tags by role, such as composer. `album_artist` is its album's artist,
/// `tagged` is the track's own album artist tag, and `tag` looks up any other tag by name.
[[nodiscard]] std::vector<RoleTags> role_tags(
    std::string_view artist, std::string_view album_artist, std::string_view tagged,
    const std::function<std::string_view(std::string_view)>& tag);
/// Splits the tags into one credit for each artist and role. The ids stay zero.
[[nodiscard]] std::vector<ArtistCredit> credits_in(const std::vector<RoleTags>& roles);

/// Splits the artist tag `credit` into names, or `list` if it is not empty. `list` is the tag
/// "artists" or "albumartists", which names them one by one. The result points into the arguments.
[[nodiscard]] std::vector<std::string_view> performers_in(std::string_view credit,
                                                          std::string_view list);

[[nodiscard]] std::string_view without_article(std::string_view name);
/// The item's sort tag, or else its title. The title of an artist, album, film, series or folder
/// loses its leading article. The result points into `item`.
[[nodiscard]] std::string_view sort_name_of(const Item& item);

/// The values of a tag that may have several, such as "mood", "isrc" or "releasetype".
[[nodiscard]] std::vector<std::string_view> values_of(const ItemDetails& details,
                                                      std::string_view tag);

/// A date from a music tag, which may be partial. A part that the tag does not give is zero.
struct TagDate {
  std::uint32_t year = 0;
  std::uint32_t month = 0;
  std::uint32_t day = 0;
};
/// Parses the tag "date", "originaldate" or "releasedate". A "date" that is only a year is not
/// stored as a tag, so it is taken from `ItemDetails::year`.
[[nodiscard]] TagDate tagged_date(const ItemDetails& details, std::string_view tag);

/// The gains adjust to ReplayGain's reference level of -18 LUFS. A peak of 1 is full scale.
struct ReplayGain {
  std::optional<double> track_gain_db;
  std::optional<double> album_gain_db;
  std::optional<double> track_peak;
  std::optional<double> album_peak;
};
[[nodiscard]] ReplayGain replay_gain_of(const ItemDetails& details);

}  // namespace hearth::home
