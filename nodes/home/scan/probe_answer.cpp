#include "nodes/home/scan/probe_answer.hpp"

#include "messages/base/limits.hpp"
#include "messages/base/text.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/home/catalogue_events.hpp"
#include "nodes/home/scan/cue_text.hpp"
#include "nodes/home/scan/media_type.hpp"

#include <algorithm>
#include <cstdlib>
#include <tuple>

namespace hearth::home {

namespace {

constexpr std::uint64_t duration_ms_max = 1000ULL * 3600 * 24 * 366;
constexpr std::uint32_t pixels_max = 1'000'000;
constexpr std::uint32_t track_max = 100'000;
constexpr std::int64_t year_1800_s = -5'364'662'400;
constexpr std::int64_t year_2200_s = 7'258'118'400;

/// Bytes of the well-formed character at the start of `text`, 0 for none.
std::size_t character_bytes(std::string_view text) {
  for (std::size_t bytes = 1; bytes <= std::min<std::size_t>(4, text.size()); ++bytes) {
    if (is_utf8(text.substr(0, bytes))) {
      return bytes;
    }
  }
  return 0;
}

bool is_control(std::string_view character) {
  const auto first = static_cast<unsigned char>(character[0]);
  if (character.size() == 1) {
    return first < 0x20 || first == 0x7F;
  }
  return character.size() == 2 && first == 0xC2 && static_cast<unsigned char>(character[1]) < 0xA0;
}

/// `text` as UTF-8 without control characters.
std::string printable(std::string_view text) {
  constexpr std::string_view replacement = "\xEF\xBF\xBD";
  std::string out;
  while (!text.empty()) {
    const auto bytes = character_bytes(text);
    if (bytes == 0) {
      out += replacement;
      text.remove_prefix(1);
      continue;
    }
    const auto character = text.substr(0, bytes);
    out += is_control(character) ? " " : character;
    text.remove_prefix(bytes);
  }
  return out;
}

template <class Number>
void zero_above(Number& value, std::uint64_t max) {
  value = value <= max ? value : 0;
}

void clean(std::string& text, std::size_t bytes_max = limits::title_bytes_max) {
  // Four more bytes let `clean_text` cut between two characters.
  text = clean_text(std::string_view(text).substr(0, bytes_max + 4), bytes_max);
}

void clean_film_streams(ItemDetails& details) {
  const auto clean_names = [](std::initializer_list<std::string*> names) {
    for (auto* name : names) {
      clean(*name, limits::name_bytes_max);
    }
  };
  clean_names({&details.picture.profile, &details.picture.tag, &details.picture.codec_string});
  for (auto& sound : details.sounds) {
    clean_names({&sound.language, &sound.title, &sound.codec});
    sound.file = 0;
    zero_above(sound.channels, 1024);
    zero_above(sound.sample_rate_hz, 100'000'000);
  }
  for (auto& subtitle : details.picture_subtitles) {
    clean_names({&subtitle.language, &subtitle.title});
    subtitle.is_external = false;
    subtitle.file = 0;
  }
}

void clean(FilmCredits& credits) {
  credits.cast.resize(std::min(credits.cast.size(), cast_max));
  credits.ratings.resize(std::min(credits.ratings.size(), film_ratings_max));
  clean(credits.directors);
  for (auto* name :
       {&credits.age_rating, &credits.collection, &credits.tmdb_id, &credits.imdb_id}) {
    clean(*name, limits::name_bytes_max);
  }
  for (auto& member : credits.cast) {
    clean(member.name, limits::name_bytes_max);
    clean(member.role, limits::name_bytes_max);
  }
  for (auto& rating : credits.ratings) {
    clean(rating.source, limits::name_bytes_max);
  }
}

void clean(ItemDetails& details) {
  constexpr int utc_offset_min_max = 18 * 60;
  clean(details.album_artist);
  clean(details.genre);
  clean(details.film.plot, plot_bytes_max);
  clean(details.film.series);
  clean(details.film.edition);
  clean(details.film.credits);
  clean(details.film.motion.video_codec, limits::name_bytes_max);
  zero_above(details.film.motion.size, motion_bytes_max);
  zero_above(details.film.viewing.position_ms, duration_ms_max);
  zero_above(details.film.viewing.rating, rating_max);
  for (auto* number : {&details.film.season, &details.film.episode, &details.film.last_episode}) {
    zero_above(*number, track_max);
  }
  for (auto& [name, value] : details.tags) {
    clean(value);
  }
  std::erase_if(details.tags, [](const auto& tag) {
    return tag.second.empty() || (text_tag_named(tag.first) == nullptr && tag.first != "gps" &&
                                  tag.first != undecodable_sound_tag);
  });
  for (auto& chapter : details.chapters) {
    clean(chapter.title, limits::name_bytes_max);
    zero_above(chapter.start_ms, duration_ms_max);
  }
  for (auto* name : {&details.container, &details.audio_codec, &details.video_codec}) {
    clean(*name, limits::name_bytes_max);
  }
  zero_above(details.disc, track_max);
  zero_above(details.year, 9999);
  zero_above(details.video_level, 1000);
  zero_above(details.bitrate_kbps, 100'000'000);
  zero_above(details.sample_rate_hz, 100'000'000);
  zero_above(details.channels, 1024);
  zero_above(details.bit_depth, 64);
  if (std::abs(std::int64_t{details.utc_offset_min}) > utc_offset_min_max) {
    details.utc_offset_min = 0;
  }
  clean_film_streams(details);
  for (auto& subtitle : details.subtitles) {
    clean(subtitle.language, limits::name_bytes_max);
    clean(subtitle.title, limits::name_bytes_max);
    subtitle.is_external = false;
    zero_above(subtitle.stream, 0xFFFF);
  }
}

/// The prober calls it because the codec refuses bad text, and the home because a file may have
/// taken the prober over.
void clean(ProbeAnswer& answer) {
  clean(answer.title);
  clean(answer.artist);
  clean(answer.album);
  clean(answer.keywords, keywords_bytes_max);
  clean(answer.details);
  tidy_cue_sheet(answer.cue);
  zero_above(answer.track, track_max);
  zero_above(answer.duration_ms, duration_ms_max);
  zero_above(answer.width, pixels_max);
  zero_above(answer.height, pixels_max);
  if (answer.taken_at_s < year_1800_s || answer.taken_at_s >= year_2200_s) {
    answer.taken_at_s.reset();
  }
  for (auto& entry : answer.playlist) {
    clean(entry, limits::path_bytes_max);
  }
  std::erase(answer.playlist, std::string{});
}

void swap_fields(ProbeAnswer& answer, CatalogueEntry& entry) {
  auto& item = entry.item;
  auto ours = std::tie(answer.kind, answer.title, answer.artist, answer.album, answer.track,
                       answer.duration_ms, answer.width, answer.height, answer.taken_at_s,
                       answer.art_extension, answer.details, answer.true_extension, answer.keywords,
                       answer.playlist, answer.sound, answer.cue, answer.proof);
  auto theirs =
      std::tie(item.kind, item.title, item.artist, item.album, item.track, item.duration_ms,
               item.width, item.height, item.taken_at_s, item.art_extension, item.details,
               item.extension, entry.keywords, entry.playlist, entry.sound, entry.cue, entry.proof);
  ours.swap(theirs);
}

}  // namespace

std::string clean_text(std::string_view text, std::size_t bytes_max) {
  std::string clean(text);
  if (!std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; })) {
    clean = printable(text);
    clean = nfc(clean).value_or(std::move(clean));
  }
  if (clean.size() > bytes_max) {
    auto end = bytes_max;
    while (end > 0 && (static_cast<unsigned char>(clean[end]) & 0xC0U) == 0x80U) {
      --end;
    }
    clean.resize(end);
  }
  const auto first = clean.find_first_not_of(' ');
  const auto last = clean.find_last_not_of(' ');
  return first == std::string::npos ? std::string{} : clean.substr(first, last - first + 1);
}

std::string_view mime_of(const MediaType& type, const ProbeAnswer& answer) {
  const auto* true_type = media_type_of_extension(answer.true_extension);
  return mime_of(true_type != nullptr ? *true_type : type, answer.kind);
}

Bytes encode_probe_answer(ProbeAnswer answer) {
  CatalogueSnapshot sent;
  if (answer.readable) {
    clean(answer);
    swap_fields(answer, sent.entries.emplace_back());
    sent.rejected.resize(answer.is_hidden ? 1 : 0);
  }
  return encode(sent);
}

Result<ProbeAnswer> decode_probe_answer(BytesView bytes) {
  auto received = decode<CatalogueSnapshot>(bytes);
  if (!received) {
    return received.error();
  }
  ProbeAnswer answer;
  answer.readable = !received.value().entries.empty();
  if (answer.readable) {
    swap_fields(answer, received.value().entries.front());
    answer.is_hidden = !received.value().rejected.empty();
    clean(answer);
  }
  const bool known_art = answer.art_extension.empty() || is_picture_extension(answer.art_extension);
  if (answer.kind == ItemKind::container || !known_art) {
    return Error{ErrorCode::message_malformed, "not an answer of a probe worker"};
  }
  return answer;
}

}  // namespace hearth::home
