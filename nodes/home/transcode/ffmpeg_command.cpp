// Each function returns options that are separated by spaces. No shell is involved: the quotes
// belong to FFmpeg's filter syntax.

#include "nodes/home/transcode/ffmpeg_command.hpp"

#include "messages/base/language.hpp"
#include "nodes/home/media/film_encoding.hpp"
#include "nodes/home/media/subtitle_timing.hpp"
#include "nodes/home/media/track_choice.hpp"
#include "nodes/home/scan/decode/key_frame_slack.hpp"
#include "nodes/home/transcode/ffmpeg_input.hpp"
#include "nodes/home/transcode/picture_filters.hpp"

#include <algorithm>
#include <cstdint>
#include <fmt/format.h>
#include <string_view>
#include <thread>

namespace hearth::transcode {

namespace {

using home::Rendition;
using home::RenditionFormat;
using media::Encoding;

/// So many frames of sound are encoded before and after a segment, and then dropped.
constexpr std::uint64_t overlap_frames = 4;
constexpr std::uint64_t sound_lead_ms = 750;
/// A picture subtitle that began longer ago than this is missing after a seek.
constexpr std::uint64_t subtitle_lead_ms = 10'000;
/// FFmpeg seeks 3/23 s earlier than it is told to in most films with B-frames.
constexpr std::uint64_t seek_bias_ms = 135;

std::uint64_t minus_or_zero(std::uint64_t value, std::uint64_t less) {
  return value - std::min(value, less);
}

/// The cap keeps a job within its memory limit on a machine with many cores.
unsigned threads_for(const Encoding& encoding) {
  return encoding.has_video && !encoding.copies_video
             ? std::clamp(std::thread::hardware_concurrency(), 1U, 8U)
             : 1;
}

/// Sound stream `number` of the output, from the input with the number `input`.
std::string sound_options(const home::Item& item, const Rendition& rendition, int input,
                          int number) {
  const auto encoding = media::encoding_of(item, rendition);
  auto options = fmt::format(" -map {}:{}{}", input, sound_specifier(item, rendition.sound),
                             encoding.has_video ? "?" : "");
  if (const auto* language = find_language(media::sound_of(item, rendition.sound).language)) {
    options += fmt::format(" -metadata:s:a:{} language={}", number, language->bibliographic);
  }
  if (encoding.copies_audio) {
    return options + fmt::format(" -c:a:{} copy", number);
  }
  return options +
         fmt::format(
             " -c:a:{0} {1} -b:a:{0} {2}k -ar:a:{0} {3} -ac:a:{0} {4} -flags:a:{0} +bitexact",
             number, encoding.is_ac3 ? "ac3" : fmt::format("aac -aac_coder:a:{} fast", number),
             encoding.audio_kbps, encoding.sample_rate_hz, encoding.channels);
}

/// Of the other tracks, only those are copied that the device is known to play.
std::string other_sound_options(const home::Item& item, const Rendition& rendition) {
  const auto chosen = media::sound_of(item, rendition.sound);
  std::string options;
  int number = 0;
  for (const auto index : media::sounds_in_other_languages(item, chosen)) {
    const auto& sound = item.details.sounds[index];
    auto other = rendition;
    other.sound = index;
    other.copies_audio = (rendition.copies_audio && sound.codec == chosen.codec &&
                          sound.channels <= chosen.channels) ||
                         (sound.codec == "ac3" && rendition.surround == home::Surround::ac3) ||
                         (sound.codec == "aac" && sound.channels <= 2);
    other.sample_rate_hz = media::capped(48'000, rendition.sample_rate_hz);
    options += sound_options(item, other, 0, ++number);
  }
  return options;
}

std::string picture_encoder_options(const Encoding& encoding) {
  auto options =
      fmt::format(" -c:v libx264 -preset veryfast -profile:v high -crf 22 -g 120 -threads:v {}",
                  threads_for(encoding));
  if (encoding.video_max_kbps != 0) {
    options += fmt::format(" -maxrate:v {}k -bufsize:v {}k", encoding.video_max_kbps,
                           encoding.video_max_kbps / 2);
  }
  return options;
}

/// `filters` are bitstream filters, each with a comma before it.
std::string picture_copy_options(const home::Item& item, const Rendition& rendition,
                                 std::string filters) {
  const auto& details = item.details;
  const auto& codec = details.video_codec;
  const bool is_transport_stream = rendition.format == RenditionFormat::mpegts ||
                                   rendition.format == RenditionFormat::hls_segment;
  if (is_transport_stream && codec != "mpeg2video" &&
      details.picture.pixel_width != details.picture.pixel_height) {
    // Only the container may have known the shape, and MPEG-TS has no place for it.
    filters += fmt::format(",{}_metadata=sample_aspect_ratio={}/{}", codec,
                           details.picture.pixel_width, details.picture.pixel_height);
  }
  if (is_transport_stream && codec == "h264" && rendition.start_ms != 0) {
    // The key frame of an open GOP is no IDR frame, and would get no parameter sets.
    filters += ",h264_mp4toannexb,dump_extra";
  }
  return fmt::format(" -map 0:V:0 -c:v copy{}{}",
                     filters.empty() ? "" : " -bsf:v " + filters.substr(1),
                     !is_transport_stream && codec == "hevc" ? " -tag:v hvc1" : "");
}

std::string stream_options(const home::Item& item, const Rendition& rendition,
                           const Encoding& encoding) {
  const auto start_ms = rendition.start_ms;
  std::string options;
  if (encoding.copies_video) {
    // Copied video starts at a key frame, and the sound has to start with it.
    options = " -noaccurate_seek" + input_options(1, start_ms == 0 ? 0 : start_ms + seek_bias_ms) +
              picture_copy_options(item, rendition, "");
  } else {
    const auto skipped_ms =
        std::min(start_ms, rendition.burnt_subtitle ? subtitle_lead_ms : key_frame_search_ms(item));
    options = input_options(threads_for(encoding), start_ms - skipped_ms);
    if (start_ms != 0) {
      options += fmt::format(" -ss {}ms", skipped_ms);
    }
    if (encoding.has_video) {
      const auto trim = skipped_ms == 0 ? "" : fmt::format("trim=start={}ms,", skipped_ms);
      options += picture_filter_options(item, rendition, encoding, trim, 0) +
                 picture_encoder_options(encoding) +
                 fmt::format(" -fpsmax {}", media::converted_frame_rate_max);
    }
  }
  if (rendition.length_ms != 0) {
    options += fmt::format(" -t {}ms", rendition.length_ms);
  }
  return options + sound_options(item, rendition, 0, 0) +
         (rendition.has_other_languages ? other_sound_options(item, rendition) : "");
}

/// Segments are encoded separately, yet their sound must join without a click. All of them cut the
/// film's sound on one grid of frames, and none keeps the encoder's lead-in or fade-out.
std::string segment_sound_options(const home::Item& item, const Rendition& rendition,
                                  const Encoding& encoding) {
  const auto end_ms = rendition.start_ms + rendition.length_ms;
  if (encoding.copies_audio) {
    const auto muxer_rate = rendition.format == RenditionFormat::hls_segment
                                ? 90'000
                                : media::sound_of(item, rendition.sound).sample_rate_hz;
    return fmt::format(
        R"( -time_base:a 1:{} -bsf:a noise=amount=0:drop=lt(pts*tb\,{}/1000)+gte(pts*tb\,{}/1000))",
        muxer_rate, rendition.start_ms, end_ms);
  }
  const std::uint64_t frame_samples = encoding.is_ac3 ? 1536 : 1024;
  const auto frame_at = [&](std::uint64_t time_ms) {
    return time_ms * encoding.sample_rate_hz / 1000 / frame_samples;
  };
  const auto first = frame_at(rendition.start_ms);
  const auto end = frame_at(end_ms);
  const auto first_encoded = minus_or_zero(first, overlap_frames);
  // The delay of the AAC encoder is a whole packet, and that of AC-3 a sixth of one.
  const auto first_packet = first - first_encoded + (encoding.is_ac3 ? 0 : 1);
  return fmt::format(
      " -af aresample={0},aresample={0}:min_comp=0.00001:first_pts={1},atrim=end_sample={2}"
      R"( -bsf:a noise=amount=0:drop=lt(n\,{3})+gte(n\,{4}))",
      encoding.sample_rate_hz, first_encoded * frame_samples,
      (end + overlap_frames - first_encoded) * frame_samples, first_packet,
      first_packet + end - first);
}

/// Keeps the packets from the first key frame at the segment's start to the first at its end. Each
/// key frame decides for the packets that follow it, whose own times may be earlier.
std::string key_frame_cut(const home::Item& item, const Rendition& rendition) {
  constexpr std::int64_t far_ms = std::int64_t{1} << 40U;
  const auto before = [](std::uint64_t time_ms) {
    return static_cast<std::int64_t>(time_ms) - home::key_frame_slack_ms;
  };
  const auto end_ms = rendition.start_ms + rendition.length_ms;
  return fmt::format(
      R"(,noise=amount=0:drop=)"
      R"(not(if(key\,st(0\,gte(pts*tb\,{}/1000)*lt(pts*tb\,{}/1000))\,ld(0))))",
      rendition.start_ms == 0 ? -far_ms : before(rendition.start_ms),
      end_ms >= item.duration_ms ? far_ms : before(end_ms));
}

/// The film's own timestamps are kept, so each picture falls into exactly one segment.
std::string segment_options(const home::Item& item, const Rendition& rendition,
                            const Encoding& encoding) {
  const auto start_ms = rendition.start_ms;
  const auto end_ms = start_ms + rendition.length_ms;
  const auto early_ms = minus_or_zero(start_ms, sound_lead_ms + key_frame_search_ms(item));
  // Only Matroska's index holds the exact times of key frames. Seeking straight to one saves
  // decoding all frames since the one before, but sound and subtitles need an earlier input then.
  const auto& container = item.details.container;
  const bool seeks_to_key_frame = rendition.starts_at_key_frame && start_ms != 0 &&
                                  !encoding.copies_video &&
                                  (container == "matroska" || container == "webm");
  // FFmpeg 5 gives a bitstream filter the input's time base until every encoder has started, and
  // the muxer's from then on. An encoder with an input of its own starts before anything is copied.
  const bool is_partly_copied =
      encoding.has_video && encoding.copies_video != encoding.copies_audio;
  const int early_input =
      seeks_to_key_frame || is_partly_copied || rendition.burnt_subtitle ? 1 : 0;
  // FFmpeg decodes the first frames of each input to learn about it, which costs as much as copying
  // a segment. They need not look right, and an input for sound needs none.
  std::string options = " -copyts -start_at_zero";
  options += encoding.copies_video ? " -skip_loop_filter:v all -skip_idct:v all" : "";
  options += seeks_to_key_frame ? " -noaccurate_seek" +
                                      input_options(threads_for(encoding), start_ms + seek_bias_ms)
                                : input_options(threads_for(encoding), early_ms);
  if (early_input == 1) {
    options += rendition.burnt_subtitle ? "" : " -skip_frame:v all";
    options += input_options(
        1, rendition.burnt_subtitle ? minus_or_zero(early_ms, subtitle_lead_ms) : early_ms);
  }
  if (encoding.copies_video) {
    options += picture_copy_options(item, rendition, key_frame_cut(item, rendition)) +
               " -time_base:v 1:90000";
  } else if (encoding.has_video) {
    const auto trim = fmt::format("trim=start={}ms:end={}ms,", start_ms, end_ms);
    // Without B-frames, decoding times cannot reach back into the previous segment.
    options += picture_filter_options(item, rendition, encoding, trim, early_input) +
               picture_encoder_options(encoding) +
               " -bf 0 -fps_mode passthrough -enc_time_base:v 1:90000";
  }
  if (encoding.copies_video || encoding.copies_audio) {
    options += fmt::format(" -to {}ms", end_ms + 500);  // No filter ends a copied stream.
  }
  return options + sound_options(item, rendition, early_input, 0) +
         segment_sound_options(item, rendition, encoding);
}

std::string muxer_options(const Rendition& rendition) {
  if (rendition.format == RenditionFormat::mpegts) {
    return "mpegts";
  }
  if (rendition.format == RenditionFormat::hls_segment) {
    return "mpegts -avoid_negative_ts disabled -mpegts_flags initial_discontinuity";
  }
  // The offset is that of the MPEG-TS muxer, so that variants in both containers agree.
  return fmt::format(
      "mp4 -avoid_negative_ts disabled -output_ts_offset {}ms -use_editlist 0"
      " -video_track_timescale 90000 -fragment_index {} -movflags"
      " empty_moov+delay_moov+default_base_moof+frag_keyframe+frag_discont+skip_trailer",
      media::hls_first_timestamp / 90, rendition.start_ms / 10 + 1);
}

}  // namespace

std::vector<std::string> ffmpeg_arguments(const home::Item& item, const Rendition& rendition) {
  const auto encoding = media::encoding_of(item, rendition);
  return split_options(fmt::format(
      "-nostdin -loglevel error -filter_threads 1 -filter_complex_threads {} {} -map_metadata -1"
      " -map_chapters -1 -fflags +bitexact -flush_packets 0 -f {} pipe:1",
      threads_for(encoding),
      media::is_hls(rendition.format) ? segment_options(item, rendition, encoding)
                                      : stream_options(item, rendition, encoding),
      muxer_options(rendition)));
}

bool is_reproducible(const home::Item& item, const Rendition& rendition) {
  const auto encoding = media::encoding_of(item, rendition);
  return encoding.copies_video || encoding.video_max_kbps == 0;
}

}  // namespace hearth::transcode
