#include "nodes/home/subsonic/tag_fields.hpp"

#include "actors/library/entries/music_tags.hpp"
#include "actors/library/entries/tag_values.hpp"

#include <charconv>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::subsonic {

namespace {

using home::ArtistRole;
using ArtistCredits = std::vector<home::ArtistCredit>;
using TagValues = std::vector<std::string_view>;

ElementList text_list(Format format, std::string_view name, const TagValues& values) {
  ElementList list(format, name);
  for (const auto value : values) {
    list.add(value);
  }
  return list;
}

/// A list of elements that have only a name.
ElementList name_list(Format format, std::string_view name, const TagValues& values) {
  ElementList list(format, name);
  for (const auto value : values) {
    list.add(Element(format).text("name", value));
  }
  return list;
}

/// The whole number at the start of a tag. Apps keep it in a signed integer.
std::uint16_t tagged_number(const home::ItemDetails& details, std::string_view tag) {
  const auto text = details.tag(tag);
  std::uint16_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

Element credited_artist(Format format, const home::ArtistCredit& credit) {
  Element artist(format);
  artist.text("id", to_text(credit.id)).text("name", credit.name);
  return artist;
}

ElementList artists_as(Format format, std::string_view name, const ArtistCredits& credits,
                       ArtistRole role) {
  ElementList list(format, name);
  for (const auto& credit : credits) {
    if (credit.role == role && !credit.id.is_zero()) {
      list.add(credited_artist(format, credit));
    }
  }
  return list;
}

ElementList contributors_of(Format format, const ArtistCredits& credits) {
  ElementList list(format, "contributors");
  for (const auto& credit : credits) {
    if (credit.role > ArtistRole::album_artist && !credit.id.is_zero() &&
        format != Format::xml_without_contributors) {
      list.add(Element(format)
                   .text("role", home::role_name(credit.role))
                   .optional_text("subRole", credit.instrument)
                   .child("artist", credited_artist(format, credit)));
    }
  }
  return list;
}

const std::string& album_artist_of(const home::Item& item) {
  return item.context.album_artist.empty() ? item.details.album_artist : item.context.album_artist;
}

/// The old fields hold one genre and one artist's id. OpenSubsonic's lists hold all of them.
void add_common_tags(Format format, Element& element, const home::Item& item,
                     const ArtistCredits& credits) {
  const bool is_song = item.kind == home::ItemKind::audio;
  const auto& details = item.details;
  const auto genres = home::genres_in(details.genre);
  const std::string_view credit = item.artist.empty() ? album_artist_of(item) : item.artist;
  const auto advisory = details.tag("explicit");
  element.text("artist", credit.empty() ? home::unknown_artist : credit)
      .optional_text("artistId", item.context.artist.is_zero() ? "" : to_text(item.context.artist))
      .text("displayArtist", credit)
      .optional_text("genre", genres.empty() ? std::string_view() : genres.front())
      .optional_number("year", details.year)
      .text("sortName", home::sort_name_of(item))
      .text("musicBrainzId",
            details.tag(is_song ? "musicbrainz_recording_id" : "musicbrainz_albumid"))
      .text("explicitStatus", advisory == "explicit" || advisory == "clean" ? advisory : "")
      .list(name_list(format, "genres", genres))
      .list(text_list(format, "moods", home::values_of(details, "mood")))
      .list(artists_as(format, "artists", credits,
                       is_song ? ArtistRole::artist : ArtistRole::album_artist));
}

void add_child_tags(Format format, Element& child, const home::Item& item,
                    const ArtistCredits& credits) {
  add_common_tags(format, child, item, credits);
  child.text("displayAlbumArtist", album_artist_of(item))
      .list(artists_as(format, "albumArtists", credits, ArtistRole::album_artist));
}

Element replay_gain_element(Format format, const home::ItemDetails& details) {
  const auto tagged = home::replay_gain_of(details);
  Element element(format);
  for (const auto& [name, gain_db] : {std::pair{"trackGain", tagged.track_gain_db},
                                      std::pair{"albumGain", tagged.album_gain_db}}) {
    if (gain_db) {
      element.decimal(name, *gain_db);
    }
  }
  for (const auto& [name, peak] :
       {std::pair{"trackPeak", tagged.track_peak}, std::pair{"albumPeak", tagged.album_peak}}) {
    if (peak && *peak >= 0) {
      element.decimal(name, *peak);
    }
  }
  return element;
}

void add_works(Format format, Element& child, const home::ItemDetails& details) {
  const auto names = home::values_of(details, "work");
  const auto ids = home::values_of(details, "musicbrainz_workid");
  ElementList works(format, "works");
  for (std::size_t i = 0; i < names.size(); ++i) {
    works.add(Element(format)
                  .text("name", names[i])
                  .optional_text("musicBrainzId", ids.size() == names.size() ? ids[i] : ""));
  }
  ElementList movements(format, "movements");
  if (const auto name = details.tag("movement"); !name.empty()) {
    movements.add(Element(format)
                      .text("name", name)
                      .optional_number("number", tagged_number(details, "movementnumber"))
                      .optional_number("count", tagged_number(details, "movementtotal")));
  }
  child.list(works).list(movements);
}

Element date_element(Format format, const home::TagDate& date) {
  const bool has_month = date.month >= 1 && date.month <= 12;
  Element element(format);
  element.optional_number("year", date.year)
      .optional_number("month", has_month ? date.month : 0)
      .optional_number("day", has_month && date.day <= 31 ? date.day : 0);
  return element;
}

}  // namespace

void add_song_tags(Format format, Element& child, const home::Item& song) {
  const auto& details = song.details;
  const auto credits = home::credits_of(song);
  add_child_tags(format, child, song, credits);
  child.text("displayComposer", details.tag("composer"))
      .number("bpm", tagged_number(details, "bpm"))
      .text("comment", details.tag("comment"))
      .list(contributors_of(format, credits))
      .list(text_list(format, "isrc", home::values_of(details, "isrc")))
      .list(text_list(format, "groupings", home::values_of(details, "grouping")))
      .child("replayGain", replay_gain_element(format, details));
  add_works(format, child, details);
}

void add_album_child_tags(Format format, Element& child, const home::Item& album) {
  add_child_tags(format, child, album, home::credits_of(album));
}

void add_album_tags(Format format, Element& element, const home::Item& album) {
  const auto& details = album.details;
  ElementList discs(format, "discTitles");
  for (const auto& disc : album.context.discs) {
    if (!disc.title.empty()) {
      discs.add(Element(format).number("disc", disc.number).text("title", disc.title));
    }
  }
  const auto* released = details.tags.contains("releasedate") ? "releasedate" : "date";
  add_common_tags(format, element, album, home::credits_of(album));
  element.text("version", details.tag("albumversion"))
      .list(name_list(format, "recordLabels", home::values_of(details, "label")))
      .list(text_list(format, "releaseTypes", home::values_of(details, "releasetype")))
      .child("releaseDate", date_element(format, home::tagged_date(details, released)))
      .child("originalReleaseDate",
             date_element(format, home::tagged_date(details, "originaldate")))
      .list(discs);
}

void add_artist_tags(Format format, Element& element, const home::Item& artist) {
  element.text("sortName", home::sort_name_of(artist))
      .text("musicBrainzId", artist.details.tag("musicbrainz_artistid"))
      .list(text_list(format, "roles", home::role_names(artist.context.roles)));
}

}  // namespace hearth::subsonic
