#include "nodes/home/scan/prober.hpp"

#include "nodes/home/scan/decode/ascii.hpp"
#include "nodes/home/scan/decode/av_picture.hpp"
#include "nodes/home/scan/decode/embedded_cue.hpp"
#include "nodes/home/scan/decode/playlist_text.hpp"
#include "nodes/home/scan/decode/prose_text.hpp"
#include "nodes/home/scan/decode/sound_hash.hpp"
#include "nodes/home/scan/decode/subtitle_converter.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace hearth::home {

namespace {

constexpr std::uint32_t jpeg_side_max = 4096;
constexpr std::size_t playlist_file_bytes_max = 8U << 20U;

/// Containers, and an extension for each MIME type that fits them, the usual one first.
/// Any other container is named like its extension.
constexpr std::pair<std::string_view, std::string_view> container_extensions[] = {
    {"mp3 mp2", "mp3"},
    {"adts", "aac"},
    {"mp4 mov 3gp", "mp4 mov 3gp 3g2"},
    {"matroska webm", "mkv webm"},
    {"ogg", "ogv"},
    {"asf", "wmv asf"},
    {"mpeg mpegvideo", "mpg"},
    {"mpegts", "ts"},
    {"mpc8", "mpc"},
    {"amr", "amr awb"},
    {"ac3 eac3", "ac3 eac3"},
    {"dts dtshd", "dts dtshd"}};

std::string_view true_extension_of(const ProbeAnswer& answer, const MediaType& type) {
  const std::string_view container = answer.details.container;
  auto fitting = container;
  for (const auto& [containers, extensions] : container_extensions) {
    fitting = is_one_of(container, containers) ? extensions : fitting;
  }
  const auto* best = is_one_of(container, fitting) ? media_type_of_extension(container) : nullptr;
  while (const auto* other = media_type_of_extension(take_field(fitting, " "))) {
    if (mime_of(*other, answer.kind) == mime_of(type, answer.kind) || type.extension == "amv") {
      return {};
    }
    best = best != nullptr ? best : other;
  }
  return best != nullptr ? best->extension : "";
}

bool may_be_picture(const ByteSource& file, const MediaType& type) {
  return type.prober == Prober::picture ||
         picture_type_of(view_as_bytes(file.read(0, 16))).extension != "bin";
}

/// TagLib costs a twentieth of libavformat, so it goes first where the name promises audio.
ProbeFindings examine(const ByteSource& file, Prober prober, ArtNeed art_need) {
  auto tagged = prober == Prober::tags ? probe_tags(file, art_need) : ProbeFindings{};
  if (!tagged.answer.details.audio_codec.empty()) {
    // TagLib skips QuickTime's own tags, and Vorbis comments that are not UTF-8.
    if (is_one_of(tagged.answer.details.container, "mp4 flac ogg") &&
        (!tagged.tags.has("title") || !tagged.tags.has("artist") || tagged.may_have_chapters)) {
      tagged.tags.fall_back_on(probe_header_tags(file));
    }
    return tagged;
  }
  auto streams = probe_streams(file);
  if (streams.answer.kind == ItemKind::video) {
    // FFmpeg reads only the first value of an MP4 tag.
    if (streams.answer.details.container == "mp4" && streams.tags.has("artist")) {
      auto tags = probe_tags(file).tags;
      tags.fall_back_on(std::move(streams.tags));
      streams.tags = std::move(tags);
    }
    return streams;
  }
  if (prober != Prober::tags && streams.answer.readable) {
    tagged = probe_tags(file, art_need);
  }
  const bool is_unknown =
      !streams.answer.readable && !tagged.answer.readable && prober == Prober::tags;
  if (is_unknown || is_one_of(streams.answer.details.container, "mp3 adts")) {
    if (auto mpeg = probe_untidy_mpeg(file); mpeg.answer.readable) {
      return mpeg;
    }
  }
  if (streams.answer.readable) {
    tagged.answer = std::move(streams.answer);
  }
  tagged.tags.fall_back_on(std::move(streams.tags));
  if (tagged.art.empty()) {
    tagged.art = std::move(streams.art);
  }
  return tagged;
}

ProbeAnswer probe_playable(const ByteSource& file, const MediaType& type) {
  auto found = examine(file, type.prober, ArtNeed::type);
  auto answer = std::move(found.answer);
  answer.cue = embedded_cue_sheet(file, answer, found.tags.take_cue_text());
  std::move(found.tags).fill(answer);
  if (!found.art.empty() && found.art.size() <= art_bytes_max) {
    answer.art_extension = picture_type_of(view_as_bytes(found.art)).extension;
  }
  if (answer.duration_ms > 0) {
    const auto art_bytes = found.art.size() + found.art_bytes_left_out;
    const auto bits = 8 * (file.size() - std::min<std::uint64_t>(file.size(), art_bytes));
    answer.details.bitrate_kbps =
        static_cast<std::uint32_t>((bits + answer.duration_ms / 2) / answer.duration_ms);
  }
  answer.true_extension = true_extension_of(answer, type);
  std::tie(answer.sound, answer.proof) = sound_hashes(file, answer);
  return answer;
}

}  // namespace

ProbeAnswer probe(const ByteSource& file, const MediaType& type) {
  if (type.prober == Prober::playlist) {
    const auto content = file.read(0, playlist_file_bytes_max);
    return type.extension == "nsp" ? parse_smart_playlist(content) : parse_playlist(content);
  }
  ProbeAnswer answer;
  if (type.prober == Prober::subtitle) {
    answer.readable = !convert_subtitles(file, type, 0, CueFormat::webvtt).empty();
    return answer;
  }
  if (may_be_picture(file, type)) {
    answer = probe_picture(file, type);
    // Canon's CR3 and HEIF are ISO media files, which FFmpeg would take for films.
    const bool is_heif = is_one_of(file.read(8, 4), "heic heix mif1 avif");
    if (answer.readable || type.is_camera_raw || is_heif) {
      return answer;
    }
  }
  return probe_playable(file, type);
}

Bytes embedded_art(const ByteSource& file, const MediaType& type) {
  const auto art = examine(file, type.prober, ArtNeed::whole).art;
  return {art.begin(), art.end()};
}

Bytes read_lyrics(const ByteSource& file, const MediaType* type) {
  constexpr std::size_t lyrics_file_bytes_max = 256U << 10U;
  const auto lyrics = type == nullptr ? decode_prose(file.read(0, lyrics_file_bytes_max))
                                      : examine(file, type->prober, ArtNeed::type).tags.lyrics();
  return {lyrics.begin(), lyrics.end()};
}

Bytes make_jpeg(const ByteSource& file, const MediaType& type, PictureSize box, StandIn stand_in) {
  for (auto* side : {&box.width, &box.height}) {
    *side = *side == 0 ? jpeg_side_max : std::min(*side, jpeg_side_max);
  }
  auto jpeg = may_be_picture(file, type) ? picture_jpeg(file, type, box, stand_in) : Bytes{};
  if (!jpeg.empty()) {
    return jpeg;
  }
  const auto found = examine(file, type.prober, ArtNeed::whole);
  if (!found.art.empty()) {
    jpeg = picture_jpeg(ByteSource(found.art), *media_type_of_extension("jpg"), box);
  }
  return jpeg.empty() && found.answer.kind == ItemKind::video ? film_jpeg(file, box) : jpeg;
}

}  // namespace hearth::home
