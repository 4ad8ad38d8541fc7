// libavformat on a descriptor: it may read that and open nothing else.

#include "messages/base/text.hpp"
#include "nodes/common/sandbox/work_timer.hpp"
#include "nodes/home/scan/decode/ascii.hpp"
#include "nodes/home/scan/decode/av_input.hpp"
#include "nodes/home/scan/decode/description_text.hpp"
#include "nodes/home/scan/decode/film_rates.hpp"
#include "nodes/home/scan/decode/film_survey.hpp"
#include "nodes/home/scan/decode/film_tracks.hpp"
#include "nodes/home/scan/decode/key_frame_index.hpp"
#include "nodes/home/scan/decode/recording_time.hpp"
#include "nodes/home/scan/prober.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <span>
#include <string>
#include <utility>

extern "C" {
#include <libavutil/pixdesc.h>
}

namespace hearth::home {

namespace {

std::uint32_t known(int value) {
  return static_cast<std::uint32_t>(std::max(0, value));
}

MediaTags tags_in(const AVDictionary* dictionary, bool with_title) {
  MediaTags tags;
  const AVDictionaryEntry* entry = nullptr;
  while ((entry = av_dict_get(dictionary, "", entry, AV_DICT_IGNORE_SUFFIX)) != nullptr) {
    if (with_title || ascii_lower(entry->key) != "title") {
      tags.add(entry->key, entry->value);
    }
  }
  return tags;
}

/// The tags of the whole file, with its chapters.
MediaTags file_tags_in(const AVFormatContext& context) {
  auto tags = tags_in(context.metadata, true);
  for (const auto* chapter : std::span(context.chapters, context.nb_chapters)) {
    const auto start_ms = av_rescale_q(chapter->start, chapter->time_base, {1, 1000});
    tags.add_chapter({static_cast<std::uint64_t>(std::max<std::int64_t>(start_ms, 0)),
                      tag_of(chapter->metadata, "title")});
  }
  return tags;
}

std::string cover_in(const AVFormatContext& context) {
  std::string cover;
  for (const auto* stream : std::span(context.streams, context.nb_streams)) {
    const auto& picture = stream->attached_pic;
    const bool is_front = tag_of(stream->metadata, "comment") == "Cover (front)" ||
                          ascii_lower(tag_of(stream->metadata, "filename")).starts_with("cover.");
    if (picture.size > 0 && (is_front || cover.empty())) {
      cover.assign(reinterpret_cast<const char*>(picture.data), known(picture.size));
      if (is_front) {
        break;
      }
    }
  }
  return cover;
}

/// One demuxer serves several formats. This is the name of the muxer.
std::string container_of(const AVFormatContext& context, const ByteSource& file) {
  std::string_view names = context.iformat->name;
  const auto name = take_field(names, ",");
  if (name == "mov") {
    const auto brand = tag_of(context.metadata, "major_brand");
    return brand.empty() || brand.starts_with("qt") ? "mov"
                                                    : (brand.starts_with("3g") ? "3gp" : "mp4");
  }
  if (name == "matroska" && file.read(0, 64).find("webm") != std::string::npos) {
    return "webm";
  }
  return std::string(name == "aac" ? "adts" : name);
}

/// Takes the profile, level and bit depth from an avcC or hvcC record, which saves decoding a
/// frame.
bool read_decoder_record(AVCodecParameters& codec) {
  const std::span record(codec.extradata, known(codec.extradata_size));
  if (record.size() < 23 || record[0] != 1) {
    return false;
  }
  if (codec.codec_id == AV_CODEC_ID_H264 && record[1] <= FF_PROFILE_H264_HIGH) {
    codec.profile = record[1];
    codec.level = record[3];
    codec.bits_per_raw_sample = 8;
    return true;
  }
  if (codec.codec_id == AV_CODEC_ID_HEVC) {
    codec.profile = record[1] & 31;
    codec.level = record[12];
    codec.bits_per_raw_sample = 8 + (record[17] & 7);
    return true;
  }
  return false;
}

/// A lone elementary stream is believed only when its decoder parameters could be read.
bool is_believable(const AVStream* stream) {
  return stream != nullptr &&
         (stream->codecpar->width > 0 ||
          (stream->codecpar->codec_id != AV_CODEC_ID_NONE && stream->codecpar->sample_rate > 0));
}

/// Most films say all that is wanted in their head; the others must be read into.
bool is_described(const AvInput& input) {
  const auto* video = input.first_stream(AVMEDIA_TYPE_VIDEO);
  return is_believable(video) && input.get()->duration > 0 && input.get()->ctx_flags == 0 &&
         read_decoder_record(*video->codecpar) && !hides_picture_traits(*video);
}

/// Reads all packets of `stream`. Zero if that takes too long.
std::int64_t measured_ms(AvInput& input, const AVStream& stream) {
  const sandbox::WorkTimer timer;
  input.select(stream);
  const auto start = std::max<std::int64_t>(stream.start_time, 0);
  auto end = start;
  while (const auto* packet = input.next_packet(stream)) {
    end = std::max(
        end, av_sat_add64(packet->pts == AV_NOPTS_VALUE ? end : packet->pts, packet->duration));
    if (timer.has_worked(std::chrono::seconds(5))) {
      return 0;
    }
  }
  return av_rescale_q(end - start, stream.time_base, {1, 1000});
}

/// A muxer that cannot seek back leaves these lengths in the header.
bool has_placeholder_length(const AVFormatContext& context, const AVStream& stream) {
  const std::string_view format = context.iformat->name;
  return (format == "avi" && stream.nb_frames >= std::int64_t{1} << 30U) ||
         (format == "rm" && context.duration == std::int64_t{3600} * AV_TIME_BASE);
}

std::uint64_t duration_ms_of(AvInput& input, const AVStream& stream, std::uint64_t file_bytes) {
  constexpr std::uint64_t measured_bytes_max = 256U << 20U;
  auto ms = has_placeholder_length(*input.get(), stream)
                ? 0
                : input.get()->duration / (AV_TIME_BASE / 1000);
  const bool is_guess = input.get()->duration_estimation_method == AVFMT_DURATION_FROM_BITRATE &&
                        av_get_exact_bits_per_sample(stream.codecpar->codec_id) == 0;
  if ((ms <= 0 || is_guess) && file_bytes <= measured_bytes_max) {
    const auto measured = measured_ms(input, stream);
    ms = measured > 0 ? measured : ms;
  }
  return static_cast<std::uint64_t>(std::max<std::int64_t>(ms, 0));
}

void describe_audio(const AVCodecParameters& codec, ItemDetails& details) {
  details.audio_codec = avcodec_get_name(codec.codec_id);
  details.sample_rate_hz = known(codec.sample_rate);
  details.channels = known(codec.ch_layout.nb_channels);
  details.bit_depth =
      known(codec.bits_per_raw_sample > 0 ? codec.bits_per_raw_sample
                                          : av_get_exact_bits_per_sample(codec.codec_id));
}

void describe_video(const AVStream& video, ProbeAnswer& answer) {
  const auto& codec = *video.codecpar;
  const auto size =
      PictureSize{known(codec.width), known(codec.height)}.oriented(orientation_of(video));
  const auto* pixel = av_pix_fmt_desc_get(static_cast<AVPixelFormat>(codec.format));
  answer.kind = ItemKind::video;
  answer.width = size.width;
  answer.height = size.height;
  answer.details.video_codec = avcodec_get_name(codec.codec_id);
  answer.details.video_level = known(codec.level);
  answer.details.bit_depth =
      known(pixel != nullptr ? pixel->comp[0].depth : codec.bits_per_raw_sample);
}

/// The survey needs to know whether there is an index, and the last key frame's gap needs its end.
void describe_timeline(const ByteSource& file, AvInput& input, ProbeAnswer& answer) {
  auto& picture = answer.details.picture;
  const auto stated_ms = answer.duration_ms;
  survey_film(file, input, answer);
  if (picture.key_frame_gap_ms != 0 && answer.duration_ms != stated_ms) {
    describe_key_frames(input, answer.duration_ms, file.size(), picture);
  }
  picture.has_closed_gops = picture.key_frame_gap_ms != 0 && has_closed_gops(input);
}

}  // namespace

MediaTags probe_header_tags(const ByteSource& file) {
  const AvInput input(file);
  if (input.get() == nullptr) {
    return {};
  }
  auto tags = file_tags_in(*input.get());
  if (const auto* audio = input.first_stream(AVMEDIA_TYPE_AUDIO)) {
    tags.fall_back_on(tags_in(audio->metadata, true));
  }
  return tags;
}

ProbeFindings probe_streams(const ByteSource& file) {
  AvInput input(file);
  auto* context = input.get();
  if (context == nullptr ||
      (!is_described(input) && avformat_find_stream_info(context, nullptr) < 0)) {
    return {};
  }
  auto* video = input.first_stream(AVMEDIA_TYPE_VIDEO);
  const auto* audio = input.first_stream(AVMEDIA_TYPE_AUDIO);
  if (!is_believable(video) && !is_believable(audio)) {
    return {};
  }
  ProbeFindings found{{}, file_tags_in(*context), cover_in(*context)};
  auto& answer = found.answer;
  answer.readable = true;
  answer.details.container = container_of(*context, file);
  if (audio != nullptr) {
    describe_audio(*audio->codecpar, answer.details);
  }
  if (video != nullptr) {
    describe_video(*video, answer);
    take_film_tags([context](const char* key) { return tag_of(context->metadata, key); }, answer);
    const auto* key_frame = first_key_frame(input, *video);
    take_recording_time(file, input, key_frame, answer);
    answer.details.picture = picture_traits_of(input, *video, key_frame);
    if (has_camera_log(input, key_frame)) {
      answer.details.tags["gps"] = "yes";
    }
    describe_tracks(file, input, key_frame, answer.details);
  }
  // Only Ogg keeps a film's title in a stream. Elsewhere a stream's title names the track.
  for (const auto* stream : std::array<const AVStream*, 2>{video, audio}) {
    if (stream != nullptr) {
      found.tags.fall_back_on(
          tags_in(stream->metadata, video == nullptr || answer.details.container == "ogg"));
    }
  }
  answer.duration_ms = duration_ms_of(input, is_believable(video) ? *video : *audio, file.size());
  // A film that states no length has no index. Measuring it made one that nobody else will find.
  describe_key_frames(input, context->duration > 0 ? answer.duration_ms : 0, file.size(),
                      answer.details.picture);
  if (is_believable(video)) {
    describe_timeline(file, input, answer);
  }
  if (video != nullptr) {
    choose_default_sound(answer.details);  // The survey has removed the empty tracks.
  }
  describe_rates(input, file.size(), answer);
  return found;
}

}  // namespace hearth::home
