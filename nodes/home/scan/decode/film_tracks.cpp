#include "nodes/home/scan/decode/film_tracks.hpp"

#include "actors/library/names/text_tags.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/scan/decode/ascii.hpp"
#include "nodes/home/scan/decode/boxes.hpp"
#include "nodes/home/scan/decode/camera_clocks.hpp"
#include "nodes/home/scan/decode/closed_captions.hpp"
#include "nodes/home/scan/decode/film_rates.hpp"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>

namespace hearth::home {

namespace {

std::uint32_t at_least_zero(int value) {
  return static_cast<std::uint32_t>(std::max(0, value));
}

std::string track_tag(const AVStream& stream, const char* key) {
  const auto value = tag_of(stream.metadata, key);
  return value == "und" ? "" : value;
}

/// Many files have no flags, and say in a track's title what it is.
bool title_has(const AVStream& stream, std::initializer_list<std::string_view> words) {
  const auto title = ascii_lower(track_tag(stream, "title"));
  return std::ranges::any_of(
      words, [&title](std::string_view word) { return title.find(word) != std::string::npos; });
}

bool has_disposition(const AVStream& stream, int flags) {
  return (stream.disposition & flags) != 0;
}

/// FFmpeg 5.1 calls the codec of such a stream "none". Its sample entry tells which it is.
std::string name_of_undecodable(const AVStream& stream) {
  constexpr auto names = std::to_array<std::pair<std::string_view, std::string_view>>(
      {{"vvc1 vvi1", "VVC"},
       {"apv1", "APV"},
       {"dav1", "Dolby Vision 10"},
       {"ac-4", "AC-4"},
       {"iamf", "IAMF"},
       {"mha1 mha2 mhm1 mhm2", "MPEG-H"},
       {"apac", "APAC"},
       {"fpcm ipcm", "PCM"}});
  for (const auto& [entries, name] : names) {
    if (is_one_of(fourcc_of(stream), entries)) {
      return std::string(name);
    }
  }
  const auto codec = stream.codecpar->codec_id;
  return codec == AV_CODEC_ID_NONE ? "unknown" : avcodec_get_name(codec);
}

bool is_decodable(const AVStream& stream) {
  return avcodec_find_decoder(stream.codecpar->codec_id) != nullptr;
}

/// An `ipcm` entry in MP4 has the depth of its samples twice, and FFmpeg 5.1 believes the one that
/// later versions leave at 16 bits. Returns false if the track would be noise. Source: ISO/IEC
/// 23003-5.
bool mend_pcm_depth(const ByteSource& file, const AVStream& stream, SoundTrack& sound) {
  constexpr std::uint64_t entries_at = 8;
  constexpr std::uint64_t stated_depth_at = 19;
  constexpr std::uint64_t entry_bytes = 28;
  if (fourcc_of(stream) != "ipcm" || !sound.codec.starts_with("pcm_s16")) {
    return true;
  }
  auto tracks = boxes_in(file, body_at(file, {0, file.size()}, "moov"));
  std::erase_if(tracks, [](const FileBox& box) { return box.type != "trak"; });
  const auto track = sound.stream < tracks.size() ? tracks[sound.stream].body : FileRange{};
  const auto entry =
      body_at(file, body_at(file, track, "mdia minf stbl stsd").after(entries_at), "ipcm");
  const auto depth_at = body_at(file, entry.after(entry_bytes), "pcmC").at + box_version_bytes + 1;
  const auto depth = number_at(file.read(depth_at, 1), 0, 1);
  if (depth == 16) {
    return true;
  }
  sound.codec.replace(sound.codec.find("16"), 2, std::to_string(depth));
  sound.wrong_depth_at = entry.at + stated_depth_at;
  return (depth == 24 || depth == 32) && depth_at == sound.wrong_depth_at + true_depth_distance;
}

SoundTrack sound_track_of(const AVStream& stream) {
  const auto& codec = *stream.codecpar;
  return {.language = track_tag(stream, "language"),
          .title = track_tag(stream, "title"),
          .codec = avcodec_get_name(codec.codec_id),
          .stream = at_least_zero(stream.index),
          .channels = at_least_zero(codec.ch_layout.nb_channels),
          .sample_rate_hz = at_least_zero(codec.sample_rate),
          .is_default = has_disposition(stream, AV_DISPOSITION_DEFAULT),
          .is_commentary =
              has_disposition(stream, AV_DISPOSITION_COMMENT | AV_DISPOSITION_VISUAL_IMPAIRED) ||
              title_has(stream, {"commentar", "kommentar", "commentaire", "audio description"})};
}

Subtitle subtitle_track_of(const AVStream& stream) {
  const bool is_titled_forced = title_has(stream, {"forced", "signs"}) &&
                                !title_has(stream, {"non-forced", "not forced", "full", "dialog"});
  return {.language = track_tag(stream, "language"),
          .title = track_tag(stream, "title"),
          .stream = at_least_zero(stream.index),
          .is_forced = has_disposition(stream, AV_DISPOSITION_FORCED) || is_titled_forced,
          .is_default = has_disposition(stream, AV_DISPOSITION_DEFAULT),
          .is_for_deaf = has_disposition(stream, AV_DISPOSITION_HEARING_IMPAIRED) ||
                         title_has(stream, {"sdh", "hearing impaired"})};
}

bool is_picture_subtitle(const AVStream& stream) {
  return is_one_of(avcodec_get_name(stream.codecpar->codec_id),
                   "hdmv_pgs_subtitle dvd_subtitle dvb_subtitle xsub");
}

std::string profile_of(const AVCodecParameters& codec) {
  const auto* known = avcodec_profile_name(codec.codec_id, codec.profile);
  auto name = ascii_lower(known != nullptr ? known : "");
  return name == "constrained baseline" ? "baseline" : name;
}

/// The header of an MP4 file does not say whether H.264 is interlaced, nor need Matroska's. The
/// parser finds it in the first frame without decoding it.
AVFieldOrder field_order_of(const AVStream& video, const AVPacket* packet) {
  const auto& codec = *video.codecpar;
  if (codec.field_order != AV_FIELD_UNKNOWN || codec.codec_id != AV_CODEC_ID_H264) {
    return codec.field_order;
  }
  const std::unique_ptr<AVCodecParserContext, decltype(&av_parser_close)> parser(
      av_parser_init(codec.codec_id), &av_parser_close);
  const AvPtr<AVCodecContext> context(avcodec_alloc_context3(nullptr));
  if (!parser || packet == nullptr || avcodec_parameters_to_context(context.get(), &codec) < 0) {
    return AV_FIELD_UNKNOWN;
  }
  parser->flags |= PARSER_FLAG_COMPLETE_FRAMES;
  std::uint8_t* frame = nullptr;
  int frame_bytes = 0;
  av_parser_parse2(parser.get(), context.get(), &frame, &frame_bytes, packet->data, packet->size,
                   packet->pts, packet->dts, packet->pos);
  return parser->field_order;
}

}  // namespace

bool hides_picture_traits(const AVStream& video) {
  const auto& codec = *video.codecpar;
  const bool may_be_anamorphic = codec.width == 704 || codec.width == 720 || codec.width == 1440;
  return video.avg_frame_rate.num == 0 ||
         (codec.bits_per_raw_sample > 8 && codec.color_trc == AVCOL_TRC_UNSPECIFIED) ||
         (may_be_anamorphic && video.sample_aspect_ratio.num == 0);
}

const AVPacket* first_key_frame(AvInput& film, const AVStream& video) {
  constexpr int frames_max = 60;  // A recording that was cut may begin inside a GOP.
  if (!is_one_of(avcodec_get_name(video.codecpar->codec_id), "h264 mpeg2video dvvideo")) {
    return nullptr;
  }
  const auto* packet = film.next_packet(video);
  for (int read = 1;
       read < frames_max && packet != nullptr && (packet->flags & AV_PKT_FLAG_KEY) == 0; ++read) {
    packet = film.next_packet(video);
  }
  return packet;
}

bool has_camera_log(const AvInput& film, const AVPacket* key_frame) {
  for (const auto* stream : std::span(film.get()->streams, film.get()->nb_streams)) {
    // The timed metadata of GoPro, Google, DJI, Sony, Canon and Apple.
    if (is_one_of(fourcc_of(*stream), "gpmd camm djmd rtmd CTMD mebx")) {
      return true;
    }
  }
  return has_avchd_log(bytes_of(key_frame));
}

PictureTraits picture_traits_of(const AvInput& film, AVStream& video, const AVPacket* key_frame) {
  constexpr int shape_max = 65'535;
  constexpr double frame_rate_max = 10'000;
  const auto& codec = *video.codecpar;
  PictureTraits picture{.profile = profile_of(codec), .pixel_width = 1, .pixel_height = 1};
  if (std::string_view(film.get()->iformat->name).starts_with("mov")) {
    picture.tag = fourcc_of(video);
  }
  const auto rate = video.avg_frame_rate.num > 0 ? video.avg_frame_rate : video.r_frame_rate;
  if (rate.num > 0 && rate.den > 0 && av_q2d(rate) <= frame_rate_max) {
    picture.frame_rate_mhz = static_cast<std::uint32_t>(av_rescale(rate.num, 1000, rate.den));
  }
  if (auto shape = av_guess_sample_aspect_ratio(film.get(), &video, nullptr);
      shape.num > 0 && shape.den > 0) {
    av_reduce(&shape.num, &shape.den, shape.num, shape.den, shape_max);
    picture.pixel_width = std::max(1U, at_least_zero(shape.num));
    picture.pixel_height = std::max(1U, at_least_zero(shape.den));
  }
  picture.transfer = transfer_of(codec.color_trc);
  picture.states_only_transfer = picture.transfer != Transfer::sdr &&
                                 codec.color_primaries == AVCOL_PRI_UNSPECIFIED &&
                                 codec.color_space == AVCOL_SPC_UNSPECIFIED;
  picture.orientation = static_cast<std::uint8_t>(orientation_of(video));
  picture.is_interlaced = field_order_of(video, key_frame) > AV_FIELD_PROGRESSIVE;
  picture.needs_dolby_vision = needs_dolby_vision(video);
  picture.codec_string = codec_string_of(codec);
  picture.is_undecodable = !is_decodable(video);
  return picture;
}

void describe_tracks(const ByteSource& file, const AvInput& film, const AVPacket* key_frame,
                     ItemDetails& details) {
  for (const auto* stream : std::span(film.get()->streams, film.get()->nb_streams)) {
    if (stream->codecpar->codec_type == AVMEDIA_TYPE_AUDIO && details.sounds.size() < sounds_max) {
      auto sound = sound_track_of(*stream);
      if (is_decodable(*stream) && mend_pcm_depth(file, *stream, sound)) {
        details.sounds.push_back(std::move(sound));
      } else {
        details.tags.emplace(undecodable_sound_tag, name_of_undecodable(*stream));
      }
    } else if (is_text_subtitle(*stream) && details.subtitles.size() < subtitles_max) {
      details.subtitles.push_back(subtitle_track_of(*stream));
    } else if (is_picture_subtitle(*stream) &&
               details.picture_subtitles.size() < picture_subtitles_max) {
      details.picture_subtitles.push_back(subtitle_track_of(*stream));
    }
  }
  const auto& video = *film.first_stream(AVMEDIA_TYPE_VIDEO);
  if (!caption_data_in(bytes_of(key_frame)).empty() && details.subtitles.size() < subtitles_max) {
    details.subtitles.push_back(
        {.language = details.sounds.empty() ? "" : details.sounds.front().language,
         .title = "CC",
         .stream = at_least_zero(video.index),
         .is_for_deaf = true,
         .is_in_picture = true});
  }
  if (details.picture.is_undecodable && video.codecpar->codec_id == AV_CODEC_ID_NONE) {
    details.video_codec = ascii_lower(name_of_undecodable(video));
  }
}

void choose_default_sound(ItemDetails& details) {
  const auto best = std::ranges::max_element(details.sounds, {}, [](const SoundTrack& sound) {
    return std::array{sound.channels != 0, !sound.is_commentary, sound.is_default};
  });
  for (auto& sound : details.sounds) {
    sound.is_default = &sound == &*best;
  }
  const auto chosen = details.sounds.empty() ? SoundTrack{} : *best;
  details.audio_codec = chosen.codec;
  details.channels = chosen.channels;
  details.sample_rate_hz = chosen.sample_rate_hz;
}

}  // namespace hearth::home
