// Each function returns options that are separated by spaces. No shell is involved: the quotes
// belong to FFmpeg's filter syntax.

#include "nodes/home/transcode/ffmpeg_command.hpp"

#include "nodes/home/media/encoding.hpp"

#include <algorithm>
#include <cstdint>
#include <fmt/format.h>
#include <iterator>
#include <sstream>
#include <string_view>
#include <thread>

namespace hearth::transcode {

namespace {

using home::Rendition;
using home::RenditionFormat;
using media::Encoding;

/// Self-contained formats only. Demuxers such as concat, hls and dash open what a file names.
constexpr std::string_view demuxers =
    "aac,ac3,aiff,amr,ape,asf,au,avi,caf,dsf,dss,dts,dtshd,dv,eac3,flac,flv,gsm,h264,hevc,iff,ivf,"
    "libgme,libopenmpt,loas,m4v,matroska,mlp,mov,mp3,mpc,mpc8,mpeg,mpegts,mpegvideo,mxf,nsv,nut,"
    "ogg,oma,qcp,rm,shn,tak,truehd,tta,voc,w64,wav,wtv,wv,yuv4mpegpipe";

constexpr std::uint64_t aac_frame_samples = 1024;
/// So many AAC frames are encoded before and after a segment, and then dropped.
constexpr std::uint64_t overlap_frames = 4;

std::uint64_t minus_or_zero(std::uint64_t value, std::uint64_t less) {
  return value - std::min(value, less);
}

/// The cap keeps a job within its memory limit on a machine with many cores.
unsigned threads_for(const Encoding& encoding) {
  return encoding.has_video ? std::clamp(std::thread::hardware_concurrency(), 1U, 8U) : 1;
}

/// How much to decode before the start. MPEG streams have no index, so a seek misses key frames.
std::uint64_t key_frame_search_ms(const home::Item& item) {
  const auto& container = item.details.container;
  return container == "mpegts" || container == "mpeg" ? 10'000 : 0;
}

std::string input_options(const Encoding& encoding, std::uint64_t seek_ms) {
  // Unlike "pipe:0", this name of the standard input is seekable.
  return fmt::format(
      " -threads {} -protocol_whitelist file -format_whitelist {} -fflags +genpts {} -i "
      "file:/proc/self/fd/0",
      threads_for(encoding), demuxers, seek_ms == 0 ? "" : fmt::format("-ss {}ms", seek_ms));
}

std::string audio_options(RenditionFormat format, const Encoding& encoding) {
  const std::string map = encoding.has_video ? " -map 0:a:0?" : " -map 0:a:0";
  if (encoding.copies_audio) {
    return map + " -c:a copy";
  }
  std::string_view codec = "aac -aac_coder fast";
  switch (format) {
    case RenditionFormat::mp3: codec = "libmp3lame"; break;
    case RenditionFormat::opus: codec = "libopus -vbr constrained"; break;
    case RenditionFormat::lpcm: codec = "pcm_s16be"; break;
    default: break;
  }
  return fmt::format("{} -c:a {} -b:a {}k -ar {} -ac {} -flags:a +bitexact", map, codec,
                     encoding.audio_kbps, encoding.sample_rate_hz, encoding.channels);
}

/// `first_filter` is empty or ends in a comma. The capital V leaves out cover pictures.
std::string video_encoder_options(const Encoding& encoding, std::string_view first_filter) {
  auto options = fmt::format(
      " -map 0:V:0 -vf {}yadif=deint=interlaced,scale=w='min(iw,{})':h='min(ih,{})'"
      ":force_original_aspect_ratio=decrease:force_divisible_by=2 -pix_fmt yuv420p"
      " -c:v libx264 -preset veryfast -profile:v high -crf 22 -g 120 -threads:v {}",
      first_filter, encoding.width_max, encoding.height_max, threads_for(encoding));
  if (encoding.video_max_kbps != 0) {
    options += fmt::format(" -maxrate:v {}k -bufsize:v {}k", encoding.video_max_kbps,
                           encoding.video_max_kbps / 2);
  }
  return options;
}

std::string stream_options(const home::Item& item, const Rendition& rendition,
                           const Encoding& encoding) {
  std::string options;
  if (encoding.copies_video) {
    // Copied video starts at a key frame, and the sound has to start with it.
    options =
        " -noaccurate_seek" + input_options(encoding, rendition.start_ms) + " -map 0:V:0 -c:v copy";
  } else {
    const auto skipped_ms = std::min(rendition.start_ms, key_frame_search_ms(item));
    options = input_options(encoding, rendition.start_ms - skipped_ms);
    if (rendition.start_ms != 0) {
      options += fmt::format(" -ss {}ms", skipped_ms);
    }
    if (encoding.has_video) {
      options += video_encoder_options(encoding, "") + " -fpsmax 60";
    }
  }
  if (rendition.length_ms != 0) {
    options += fmt::format(" -t {}ms", rendition.length_ms);
  }
  return options + audio_options(rendition.format, encoding);
}

/// Segments are encoded separately, yet their sound must join without a click. All of them cut the
/// film's sound on one grid of AAC frames, and none keeps the encoder's lead-in or fade-out.
std::string segment_audio_options(const Rendition& rendition, const Encoding& encoding) {
  const auto frame_at = [&encoding](std::uint64_t time_ms) {
    return time_ms * encoding.sample_rate_hz / 1000 / aac_frame_samples;
  };
  const auto first = frame_at(rendition.start_ms);
  const auto end = frame_at(rendition.start_ms + rendition.length_ms);
  const auto first_encoded = minus_or_zero(first, overlap_frames);
  // Packet 0 is the encoder's delay, so packet n holds frame `first_encoded + n - 1`.
  return fmt::format(
      " -af aresample={0},aresample={0}:min_comp=0.00001:first_pts={1},atrim=end_sample={2}"
      R"( -bsf:a noise=amount=0:drop=not(between(n\,{3}\,{4})))",
      encoding.sample_rate_hz, first_encoded * aac_frame_samples,
      (end + overlap_frames - first_encoded) * aac_frame_samples, first - first_encoded + 1,
      end - first_encoded);
}

/// The film's own timestamps are kept, so each picture falls into exactly one segment.
std::string segment_options(const home::Item& item, const Rendition& rendition,
                            const Encoding& encoding) {
  constexpr std::uint64_t audio_lead_ms = 750;
  auto options = " -copyts -start_at_zero" +
                 input_options(encoding, minus_or_zero(rendition.start_ms,
                                                       audio_lead_ms + key_frame_search_ms(item)));
  if (encoding.has_video) {
    const auto trim = fmt::format("trim=start={}ms:end={}ms,", rendition.start_ms,
                                  rendition.start_ms + rendition.length_ms);
    // Without B-frames, decoding times cannot reach back into the previous segment.
    options += video_encoder_options(encoding, trim) +
               " -bf 0 -fps_mode passthrough -enc_time_base:v 1:90000";
  }
  return options + audio_options(rendition.format, encoding) +
         segment_audio_options(rendition, encoding);
}

std::string_view muxer_options(RenditionFormat format) {
  switch (format) {
    case RenditionFormat::mp3: return "mp3 -id3v2_version 0 -write_xing 0";
    case RenditionFormat::aac: return "adts";
    case RenditionFormat::opus: return "ogg";
    case RenditionFormat::lpcm: return "s16be";
    case RenditionFormat::hls_segment:
      return "mpegts -avoid_negative_ts disabled -mpegts_flags initial_discontinuity";
    default: return "mpegts";
  }
}

}  // namespace

std::vector<std::string> ffmpeg_arguments(const home::Item& item, const Rendition& rendition) {
  const auto encoding = media::encoding_of(item, rendition);
  std::istringstream words(fmt::format(
      "-nostdin -loglevel error -filter_threads {} {} -map_metadata -1 -map_chapters -1"
      " -fflags +bitexact -flush_packets 0 -f {} pipe:1",
      threads_for(encoding),
      rendition.format == RenditionFormat::hls_segment ? segment_options(item, rendition, encoding)
                                                       : stream_options(item, rendition, encoding),
      muxer_options(rendition.format)));
  return {std::istream_iterator<std::string>(words), std::istream_iterator<std::string>()};
}

bool is_reproducible(const home::Item& item, const Rendition& rendition) {
  const auto encoding = media::encoding_of(item, rendition);
  return encoding.copies_video || encoding.video_max_kbps == 0;
}

}  // namespace hearth::transcode
