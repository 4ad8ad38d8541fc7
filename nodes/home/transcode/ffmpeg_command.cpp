// Each function returns options that are separated by spaces. No shell is involved: the quotes
// belong to FFmpeg's filter syntax.
//
// Every stream keeps the film's own timestamps, counted from `timeline_start_ms`. So delays and
// gaps survive, and processes that begin at different places agree on the time of each frame.

#include "nodes/home/transcode/ffmpeg_command.hpp"

#include "actors/access/hidden_place.hpp"
#include "messages/base/language.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/media/film_encoding.hpp"
#include "nodes/home/media/track_choice.hpp"
#include "nodes/home/transcode/ffmpeg_input.hpp"
#include "nodes/home/transcode/picture_filters.hpp"

#include <algorithm>
#include <cstdint>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <optional>
#include <thread>
#include <utility>

namespace hearth::transcode {

namespace {

using home::Rendition;
using home::RenditionFormat;
using media::Encoding;

/// So many frames of sound are encoded before the first segment, and then dropped.
constexpr std::int64_t overlap_frames = 4;
constexpr std::uint64_t sound_lead_ms = 750;
/// A picture subtitle that began longer ago than this is missing after a seek.
constexpr std::uint64_t subtitle_lead_ms = 10'000;
/// FFmpeg seeks 3/23 s earlier than it is told to in most films with B-frames.
constexpr std::uint64_t seek_bias_ms = 135;
/// Joined MP4 files begin with the lead-in of their sound, which makes every frame a little later.
constexpr std::uint64_t joined_seek_bias_ms = 65;
/// In MP4, FFmpeg seeks where it is told to, and a listed time is rounded.
constexpr std::uint64_t mp4_seek_bias_ms = 5;

std::uint64_t minus_or_zero(std::uint64_t value, std::uint64_t less) {
  return value - std::min(value, less);
}

/// The cap keeps a job within its memory limit on a machine with many cores.
unsigned threads_for(const Encoding& encoding) {
  return encoding.has_video && !encoding.copies_video
             ? std::clamp(std::thread::hardware_concurrency(), 1U, 8U)
             : 1;
}

/// Joined MPEG streams begin at zero. FFmpeg may take their sound's start for theirs, if it is
/// late.
bool starts_at_zero_anyway(const home::Item& item) {
  return is_mpeg_stream(item) && !(item.details.picture.parts.empty() && item.parts.empty());
}

/// All inputs of one command must be probed alike, or they would disagree on the film's start.
std::string film_input(const home::Item& item, bool is_decoded, unsigned threads,
                       std::uint64_t seek_ms) {
  // FFmpeg decodes the first frames of each input to learn about it. They need not look right.
  const auto& picture = item.details.picture;
  return fmt::format(" -itsoffset {}ms -noaccurate_seek{}{}{}", timeline_start_ms,
                     starts_at_zero_anyway(item) ? " -seek_timestamp 1" : "",
                     is_decoded ? "" : " -skip_loop_filter:v all -skip_idct:v all",
                     picture.parts.empty() && item.parts.empty()
                         ? film_input_options(item, threads, seek_ms)
                         : joined_input_options(item, threads, seek_ms));
}

/// MP4 seeks all tracks to where the key frame is decoded, and in an open GOP that is well before
/// it is shown. A copied stream must not begin there.
bool reads_sound_too_early(const home::Item& item, const Rendition& rendition,
                           const Encoding& encoding) {
  const auto& details = item.details;
  return encoding.copies_video && !media::is_hls(rendition.format) && rendition.start_ms != 0 &&
         !details.picture.has_closed_gops &&
         (details.container == "mp4" || details.container == "mov");
}

/// Players count samples, so whatever the track lacks becomes silence. In HLS, every process puts
/// the encoder's frames on one grid, and segments of different processes join without a click.
std::string sound_filters(const home::Item& item, const Rendition& rendition,
                          const Encoding& encoding) {
  const std::int64_t rate = encoding.sample_rate_hz;
  const auto samples_in = [rate](std::uint64_t time_ms) {
    return static_cast<std::int64_t>(time_ms) * rate / 1000;
  };
  // The second filter counts `first_pts` at the rate of its input.
  auto filters =
      fmt::format("aresample={0},aresample={0}:min_comp=0.00001:min_hard_comp=0.02", rate);
  const bool has_gaps = media::sound_of(item, rendition.sound).has_gaps;
  if (!media::is_hls(rendition.format) && !has_gaps) {
    return reads_sound_too_early(item, rendition, encoding)
               ? fmt::format("{},atrim=start={}ms", filters, rendition.start_ms + timeline_start_ms)
               : filters;
  }
  auto first = samples_in(rendition.start_ms);
  if (media::is_hls(rendition.format)) {
    const std::int64_t frame_samples = encoding.is_ac3 ? 1536 : 1024;
    first = (first / frame_samples - overlap_frames) * frame_samples;
  }
  filters += fmt::format(":first_pts={}", first + samples_in(timeline_start_ms));
  if (item.duration_ms != 0) {
    filters += fmt::format(",apad=pad_len={},atrim=end_sample={}",
                           samples_in(has_gaps ? item.duration_ms : usual_padding_ms),
                           samples_in(item.duration_ms) - first);
  }
  // After a seek beyond the track's end, the silence has no timestamps of its own.
  return filters + fmt::format(",asetpts=N+{}", first + samples_in(timeline_start_ms));
}

/// Sound stream `number` of the output, from the input with the number `input` or from one of the
/// sound files that follow it.
std::string sound_options(const home::Item& item, const Rendition& rendition, int input,
                          int number) {
  const auto encoding = media::encoding_of(item, rendition);
  const auto file = static_cast<int>(media::sound_of(item, rendition.sound).file);
  auto options = fmt::format(" -map {}:{}{}", input + file, sound_specifier(item, rendition.sound),
                             encoding.has_video ? "?" : "");
  if (const auto* language = find_language(media::sound_of(item, rendition.sound).language)) {
    options += fmt::format(" -metadata:s:a:{} language={}", number, language->bibliographic);
  }
  if (encoding.copies_audio) {
    return options + fmt::format(" -c:a:{0} copy -copypriorss:a:{0} {1}", number,
                                 reads_sound_too_early(item, rendition, encoding) ? 0 : 1);
  }
  // When a broadcast changes its channels, FFmpeg makes the filters anew, and they begin with
  // silence from the start again. The bitstream filter drops what goes back in time.
  return options +
         fmt::format(
             " -c:a:{0} {1} -b:a:{0} {2}k -ar:a:{0} {3} -ac:a:{0} {4} -flags:a:{0} +bitexact"
             R"( -filter:a:{0} {5} -bsf:a:{0} noise=amount=0:drop=)"
             R"(if(gt(pts+1e6\,ld(0))\,0*st(0\,pts+1e6)\,1))",
             number, encoding.is_ac3 ? "ac3" : fmt::format("aac -aac_coder:a:{} fast", number),
             encoding.audio_kbps, encoding.sample_rate_hz, encoding.channels,
             sound_filters(item, rendition, encoding));
}

/// Of the other tracks, only those are copied that the device is known to play.
std::string other_sound_options(const home::Item& item, const Rendition& rendition, int input) {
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
    options += sound_options(item, other, input, ++number);
  }
  return options;
}

std::string picture_encoder_options(const Rendition& rendition, const Encoding& encoding,
                                    std::span<const std::uint64_t> cuts_ms, bool is_economical) {
  // x264 chooses its level by the rate, and TVs read a constant one from the stream's header.
  const bool is_hls = media::is_hls(rendition.format);
  const std::uint32_t rate_mhz = encoding.frame_rate_mhz == 0 ? 25'000 : encoding.frame_rate_mhz;
  auto options = fmt::format(
      " -c:v libx264 -preset {} -profile:v high -crf 22 -g 120 -threads:v {}"
      " -fps_mode vfr -enc_time_base:v 1:90000 -x264-params fps={}/1000:force-cfr={}",
      is_economical ? "superfast -subq 0" : "veryfast", threads_for(encoding), rate_mhz,
      is_hls ? 0 : 1);
  if (encoding.video_max_kbps != 0) {
    options += fmt::format(" -maxrate:v {}k -bufsize:v {}k", encoding.video_max_kbps,
                           encoding.video_max_kbps / 2);
  }
  if (is_hls) {
    // Without B-frames, decoding times cannot reach back into the previous segment.
    options += fmt::format(" -bf 0 -forced-idr 1 -level:v {}", media::encoded_level(encoding));
    // x264 states the time base as a variable rate. GStreamer takes each frame's length from that,
    // and sees holes between slow frames. Repetition gives at least four frames a second.
    options +=
        fmt::format(" -bsf:v h264_metadata=tick_rate={}/1000", 2 * std::max(rate_mhz, 4000U));
    const auto* before = " -force_key_frames ";
    for (const auto cut_ms : cuts_ms) {
      options += fmt::format("{}{}ms", std::exchange(before, ","), cut_ms + timeline_start_ms);
    }
  }
  return options;
}

std::string picture_copy_options(const home::Item& item, const Rendition& rendition) {
  const auto& details = item.details;
  const auto& codec = details.video_codec;
  const bool is_transport_stream = rendition.format == RenditionFormat::mpegts ||
                                   rendition.format == RenditionFormat::hls_segment;
  std::string filters;
  if (is_transport_stream && codec != "mpeg2video" &&
      details.picture.pixel_width != details.picture.pixel_height) {
    // Only the container may have known the shape, and MPEG-TS has no place for it.
    filters += fmt::format(",{}_metadata=sample_aspect_ratio={}/{}", codec,
                           details.picture.pixel_width, details.picture.pixel_height);
  }
  if (is_transport_stream && codec == "h264" &&
      (rendition.start_ms != 0 || media::is_hls(rendition.format))) {
    // The key frame of an open GOP is no IDR frame, and would get no parameter sets.
    filters += ",h264_mp4toannexb,dump_extra";
  } else if (is_transport_stream && home::is_withheld(item)) {
    filters += fmt::format(",{}_mp4toannexb", codec);  // No muxer adds it after the next filter.
  }
  if (home::is_withheld(item)) {
    // Camcorders and drones write their position into SEI messages. Only slices, parameter sets,
    // delimiters and Dolby Vision's unit 62 pass. `obstacle_to_copy` admits no other codec.
    filters += fmt::format(",filter_units=pass_types={}", codec == "h264" ? "1-5|7-11" : "0-37|62");
  }
  return fmt::format(" -map 0:V:0 -c:v copy{}{}",
                     filters.empty() ? "" : " -bsf:v " + filters.substr(1),
                     !is_transport_stream && codec == "hevc" ? " -tag:v hvc1" : "");
}

/// Where the inputs begin to read. The sound and subtitles have an input of their own if
/// `sound_ms` is set.
struct InputStarts {
  std::uint64_t picture_ms = 0;
  std::optional<std::uint64_t> sound_ms = {};
};

InputStarts input_starts(const home::Item& item, const Rendition& rendition,
                         const Encoding& encoding) {
  const auto start_ms = rendition.start_ms;
  const auto early_ms = minus_or_zero(start_ms, sound_lead_ms + key_frame_search_ms(item));
  const auto key_frame_ms =
      start_ms == 0 ? 0 : start_ms + seek_bias_ms + (item.parts.empty() ? 0 : joined_seek_bias_ms);
  if (rendition.burnt_subtitle) {
    return {early_ms, minus_or_zero(early_ms, subtitle_lead_ms)};
  }
  // Seeking straight to a key frame saves decoding all frames since the one before. Matroska's
  // index holds its exact time, and MP4's does if no frame lasts much longer than the others.
  const auto& container = item.details.container;
  const auto& picture = item.details.picture;
  if (rendition.starts_at_key_frame && start_ms != 0 && !encoding.copies_video) {
    if (container == "matroska" || container == "webm") {
      return {key_frame_ms, early_ms};
    }
    if ((container == "mp4" || container == "mov") && item.parts.empty() &&
        std::uint64_t{picture.key_frame_search_ms} * picture.frame_rate_mhz < 1'250'000) {
      return {start_ms + mp4_seek_bias_ms, early_ms};
    }
  }
  // A copied stream starts at a key frame, and the sound has to start with it.
  const bool is_copied_stream = encoding.copies_video && !media::is_hls(rendition.format);
  InputStarts starts{is_copied_stream ? key_frame_ms : early_ms};
  // Silence is made only when the track goes on or the input ends. With a shared input, FFmpeg
  // would have to hold back the picture until then.
  if (!encoding.copies_audio && media::sound_of(item, rendition.sound).has_gaps) {
    starts.sound_ms = starts.picture_ms;
  }
  return starts;
}

/// A sound file begins with the film, so it takes the film's offset and its seek.
std::vector<std::string> sound_file_inputs(const home::Item& item, const Rendition& rendition,
                                           const Encoding& encoding) {
  const bool is_copied_stream = encoding.copies_video && !media::is_hls(rendition.format);
  const auto seek_ms = minus_or_zero(rendition.start_ms, is_copied_stream ? 0 : sound_lead_ms);
  const bool is_needed =
      rendition.has_other_languages || media::sound_of(item, rendition.sound).file != 0;
  std::vector<std::string> inputs;
  for (const auto& sound : item.details.sounds) {
    if (is_needed && sound.file != 0) {
      inputs.push_back(fmt::format(" -itsoffset {}ms -noaccurate_seek{}", timeline_start_ms,
                                   input_options(1, seek_ms, sound.file)));
    }
  }
  return inputs;
}

std::string track_options(const home::Item& item, const Rendition& rendition,
                          const Encoding& encoding, std::span<const std::uint64_t> cuts_ms,
                          bool is_economical) {
  const auto starts = input_starts(item, rendition, encoding);
  const int sound_input = starts.sound_ms ? 1 : 0;
  // Scaling to half the width hides the edges of blocks.
  std::string options =
      is_economical && item.width >= 2 * encoding.width_max ? " -skip_loop_filter:v all" : "";
  options += film_input(item, !encoding.copies_video, threads_for(encoding), starts.picture_ms);
  if (starts.sound_ms) {
    options += film_input(item, false, 1, *starts.sound_ms);
  }
  int subtitle_input = sound_input;
  const auto sound_files = sound_file_inputs(item, rendition, encoding);
  options += fmt::format("{}", fmt::join(sound_files, ""));
  if (const auto track = rendition.burnt_subtitle;
      track && item.details.picture_subtitles.at(*track).file != 0) {
    subtitle_input += static_cast<int>(sound_files.size()) + 1;
    options += fmt::format(" -itsoffset {}ms{}", timeline_start_ms,
                           vobsub_input_options(item, starts.sound_ms.value_or(0)));
  }
  if (encoding.copies_video) {
    options += picture_copy_options(item, rendition);
  } else if (encoding.has_video) {
    options += picture_filter_options(item, rendition, encoding, subtitle_input, is_economical) +
               picture_encoder_options(rendition, encoding, cuts_ms, is_economical) +
               (home::is_withheld(item) ? " -a53cc 0" : "");  // Captions may state the position.
  }
  // FFmpeg fails on a sound track without packets, which the prober leaves out.
  if (encoding.has_video && media::sound_of(item, rendition.sound).codec.empty()) {
    return options;
  }
  return options + sound_options(item, rendition, sound_input, 0) +
         (rendition.has_other_languages ? other_sound_options(item, rendition, sound_input) : "");
}

/// A stream's timestamps begin anew, wherever it starts.
std::string stream_muxer_options(const Rendition& rendition, const Encoding& encoding) {
  const auto start_ms = rendition.start_ms + timeline_start_ms;
  return (encoding.copies_video ? "-avoid_negative_ts make_zero"
                                : fmt::format("-ss {}ms", start_ms)) +
         (rendition.length_ms == 0 ? ""
                                   : fmt::format(" -to {}ms", start_ms + rendition.length_ms)) +
         " -f mpegts";
}

/// `SegmentCutter` needs the samples in the order of time, also around the longest gap of a copied
/// picture, and in MPEG-TS each in a PES packet of its own.
std::string segment_muxer_options(const Rendition& rendition) {
  return std::string("-avoid_negative_ts disabled -max_interleave_delta 40000000 ") +
         (rendition.format == RenditionFormat::hls_segment
              ? "-muxdelay 0 -pes_payload_size 0 -f mpegts"
              : "-use_editlist 0 -video_track_timescale 90000 -frag_duration 300000 -movflags"
                " empty_moov+delay_moov+default_base_moof+frag_discont+skip_trailer -f mp4");
}

}  // namespace

std::vector<std::string> ffmpeg_arguments(const home::Item& item, const Rendition& rendition,
                                          std::span<const std::uint64_t> cuts_ms,
                                          bool is_economical) {
  const auto encoding = media::encoding_of(item, rendition);
  return split_at_any(
      fmt::format("-nostdin -loglevel error -filter_threads 1 -filter_complex_threads {} -copyts"
                  " {} {} -map_metadata -1 -map_chapters -1 -fflags +bitexact -flush_packets 0 {}"
                  " pipe:1",
                  threads_for(encoding), starts_at_zero_anyway(item) ? "" : "-start_at_zero",
                  track_options(item, rendition, encoding, cuts_ms, is_economical),
                  media::is_hls(rendition.format) ? segment_muxer_options(rendition)
                                                  : stream_muxer_options(rendition, encoding)),
      " ");
}

bool is_reproducible(const home::Item& item, const Rendition& rendition) {
  const auto encoding = media::encoding_of(item, rendition);
  return !media::is_hls(rendition.format) &&
         (encoding.copies_video || encoding.video_max_kbps == 0);
}

}  // namespace hearth::transcode
