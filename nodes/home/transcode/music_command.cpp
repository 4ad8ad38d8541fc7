#include "nodes/home/transcode/music_command.hpp"

#include "messages/base/text.hpp"
#include "nodes/home/media/encoding.hpp"
#include "nodes/home/media/track_choice.hpp"
#include "nodes/home/transcode/ffmpeg_input.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace hearth::transcode {

namespace {

using home::RenditionFormat;

/// Ogg keeps the file's own tags. The other formats get theirs from `MusicLayout`.
std::string music_muxer(RenditionFormat format, const media::Encoding& encoding) {
  switch (format) {
    case RenditionFormat::mp3: return "mp3 -id3v2_version 0 -write_xing 0";
    case RenditionFormat::aac: return "adts";
    case RenditionFormat::opus: return encoding.copies_audio ? "ogg" : "data";
    default: return fmt::format("s{}be", encoding.bit_depth);
  }
}

std::string music_encoder(RenditionFormat format, const media::Encoding& encoding) {
  switch (format) {
    case RenditionFormat::mp3: return "libmp3lame";
    case RenditionFormat::aac: return "aac -aac_coder fast";
    case RenditionFormat::opus: return "libopus -vbr off -frame_duration 20";
    default: return fmt::format("pcm_s{}be", encoding.bit_depth);
  }
}

/// A film's sound is in all its parts, unless it has a file of its own.
std::string music_input(const home::Item& item, const home::Rendition& rendition,
                        std::uint64_t seek_ms) {
  if (media::sound_of(item, rendition.sound).file != 0) {
    return input_options(1, seek_ms);
  }
  return item.parts.empty() ? film_input_options(item, 1, seek_ms)
                            : joined_input_options(item, 1, seek_ms);
}

std::string copy_options(const home::Item& item, const home::Rendition& rendition) {
  auto options = music_input(item, rendition, rendition.start_ms) + " -c:a copy";
  if (rendition.start_ms != 0) {
    options += " -ss 0";
  }
  return rendition.length_ms == 0 ? options
                                  : fmt::format("{} -t {}ms", options, rendition.length_ms);
}

/// A seek to a whole second rounds nothing. It is a second early, so that the decoder has settled.
std::string cut_options(const home::Item& item, const home::Rendition& rendition,
                        const SampleSpan& span, std::uint64_t rate_hz) {
  const auto seek_s = std::max<std::uint64_t>(span.first / rate_hz, 1) - 1;
  const auto skipped = span.first - seek_s * rate_hz;
  auto options = fmt::format("{} -af aresample={},atrim=start_sample={}",
                             music_input(item, rendition, seek_s * 1000), rate_hz, skipped);
  if (span.count != home::size_unknown) {
    options += fmt::format(":end_sample={}", skipped + span.count);
  }
  if (span.padded_count != 0) {
    options += fmt::format(",apad=whole_len={}", span.padded_count);
  }
  return options + ",asetpts=N/SR/TB";
}

}  // namespace

std::vector<std::string> music_arguments(const home::Item& item, const home::Rendition& rendition,
                                         const SampleSpan& span) {
  const auto encoding = media::encoding_of(item, rendition);
  auto options = encoding.copies_audio
                     ? copy_options(item, rendition)
                     : cut_options(item, rendition, span, encoding.sample_rate_hz);
  if (span.is_counted) {
    options += " -ac 1";
  } else if (!encoding.copies_audio) {
    options += fmt::format(" -c:a {} -b:a {}k -ar {} -ac {} -flags:a +bitexact",
                           music_encoder(rendition.format, encoding), encoding.audio_kbps,
                           encoding.sample_rate_hz, encoding.channels);
  }
  return split_at_any(
      fmt::format("-nostdin -loglevel error -filter_threads 1 {} -map 0:{} -map_chapters -1"
                  " -fflags +bitexact -flush_packets 0 -f {} pipe:1",
                  options, sound_specifier(item, rendition.sound),
                  span.is_counted ? "u8" : music_muxer(rendition.format, encoding)),
      " ");
}

}  // namespace hearth::transcode
