#include "nodes/home/subsonic/entities.hpp"

#include "actors/library/entries/music_tags.hpp"
#include "nodes/home/media/encoding.hpp"
#include "nodes/home/media/film_plan.hpp"
#include "nodes/home/subsonic/tag_fields.hpp"

#include <algorithm>
#include <string_view>

namespace hearth::subsonic {

namespace {

std::string id_or_empty(const ItemId& id) {
  return id.is_zero() ? std::string() : to_text(id);
}

std::string path_part(std::string_view text, std::string_view fallback) {
  std::string part(text.empty() ? fallback : text);
  const auto is_unsafe = [](char c) {
    return c == '/' || c == '\\' || static_cast<unsigned char>(c) < 0x20;
  };
  std::ranges::replace_if(part, is_unsafe, '_');
  if (part.starts_with('.')) {
    part.front() = '_';
  }
  return part;
}

void add_marks(Element& element, const home::PersonalMarks& marks) {
  element.optional_time("starred", marks.favourite_at_ms)
      .optional_number("userRating", marks.rating)
      .optional_number("playCount", marks.play_count)
      .optional_time("played", marks.play_count == 0 ? 0 : marks.played_at_ms);
}

void add_file(Element& element, const home::Item& file) {
  const bool is_video = file.kind == home::ItemKind::video;
  element.number("size", file.size)
      .text("contentType", file.mime)
      .text("suffix", file.extension)
      .number("duration", seconds_of(file.duration_ms))
      .number("bitRate", media::bitrate_kbps_of(file))
      .text("path", download_path(file))
      .flag("isVideo", is_video)
      .text("type", is_video ? "video" : (file.details.is_audiobook ? "audiobook" : "music"))
      .optional_number("bookmarkPosition", file.context.marks.position_ms);
}

void add_song(Format format, Element& element, const home::Item& song) {
  const auto& details = song.details;
  const auto& album = song.context.album_title.empty() ? song.album : song.context.album_title;
  element.text("album", album.empty() ? home::unknown_album : album)
      .optional_text("albumId", id_or_empty(song.context.album))
      .optional_number("track", song.track)
      .optional_number("discNumber", details.disc)
      .text("mediaType", "song")
      .number("bitDepth", details.bit_depth)
      .number("samplingRate", details.sample_rate_hz)
      .number("channelCount", details.channels);
  add_song_tags(format, element, song);
}

}  // namespace

bool is_playable(const home::Item& item) {
  return item.kind == home::ItemKind::audio || item.kind == home::ItemKind::video;
}

bool is_folder(const home::Item& item) {
  return item.kind == home::ItemKind::container && item.collection == home::Collection::folder;
}

bool is_playlist(const home::Item& item) {
  return item.collection == home::Collection::playlist ||
         item.collection == home::Collection::playlist_file;
}

std::uint64_t seconds_of(std::uint64_t duration_ms) {
  return duration_ms == 0 ? 0 : std::max<std::uint64_t>(1, (duration_ms + 500) / 1000);
}

std::string cover_art_id(const home::Item& item) {
  const auto stamp = item.context.picture_stamp;
  return id_or_empty(item.context.picture) + (stamp == 0 ? "" : '-' + std::to_string(stamp));
}

std::string download_path(const home::Item& file) {
  const auto& tagged = file.details.album_artist.empty() ? file.artist : file.details.album_artist;
  const auto& artist = file.context.album_artist.empty() ? tagged : file.context.album_artist;
  // File names are unique only within a folder, and an album may span several.
  const auto folder = to_text(file.parent).substr(0, 6);
  return path_part(artist, "Unknown artist") + "/" + path_part(file.album, "Unknown album") + " [" +
         folder + "]/" + path_part(file.context.file_name, to_text(file.id));
}

Element child_of(Format format, const home::Item& item) {
  const bool is_album = item.collection == home::Collection::album;
  Element child(format);
  child.text("id", to_text(item.id))
      .optional_text("parent", is_album ? id_or_empty(item.context.artist) : to_text(item.parent))
      .flag("isDir", item.kind == home::ItemKind::container)
      .text("title", item.title + std::string(media::colour_warning_in_title(item)))
      .optional_text("coverArt", cover_art_id(item))
      .optional_time("created", item.added_at_ms);
  add_marks(child, item.context.marks);
  if (is_playable(item)) {
    add_file(child, item);
  }
  if (item.kind == home::ItemKind::audio) {
    add_song(format, child, item);
  } else if (item.kind == home::ItemKind::video) {
    child.optional_number("originalWidth", item.width)
        .optional_number("originalHeight", item.height)
        .optional_text("album", item.details.film.series)
        .optional_number("discNumber", item.details.film.season)
        .optional_number("track", item.details.film.episode)
        .optional_number("year", item.details.year);
  } else {
    // The schema lacks this field. The specification's examples have it, and apps rely on it.
    child.text("name", item.title);
  }
  if (is_album) {
    child.text("album", item.title)
        .number("songCount", item.context.child_count)
        .number("duration", seconds_of(item.duration_ms))
        .text("mediaType", "album");
    add_album_child_tags(format, child, item);
  } else if (item.collection == home::Collection::artist) {
    child.text("mediaType", "artist");
  }
  return child;
}

Element album_of(Format format, const home::Item& album) {
  Element element(format);
  element.text("id", to_text(album.id))
      .text("name", album.title)
      .optional_text("coverArt", cover_art_id(album))
      .number("songCount", album.context.child_count)
      .number("duration", seconds_of(album.duration_ms))
      .time("created", album.added_at_ms)
      .flag("isCompilation", album.details.is_compilation);
  add_marks(element, album.context.marks);
  add_album_tags(format, element, album);
  return element;
}

Element artist_of(Format format, const home::Item& artist) {
  auto element = index_entry_of(format, artist);
  element.optional_text("coverArt", cover_art_id(artist))
      .number("albumCount", artist.context.child_count);
  add_artist_tags(format, element, artist);
  return element;
}

Element index_entry_of(Format format, const home::Item& item) {
  Element element(format);
  element.text("id", to_text(item.id))
      .text("name", item.title)
      .optional_time("starred", item.context.marks.favourite_at_ms)
      .optional_number("userRating", item.context.marks.rating);
  return element;
}

}  // namespace hearth::subsonic
