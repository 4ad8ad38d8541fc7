#include "nodes/home/transcode/ffmpeg_input.hpp"

#include "nodes/home/media/track_choice.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <string_view>

namespace hearth::transcode {

namespace {

/// Self-contained formats only. Demuxers such as concat, hls and dash open what a file names.
constexpr std::string_view demuxers =
    "aac,ac3,aiff,amr,ape,asf,au,avi,caf,dsf,dss,dts,dtshd,dv,eac3,flac,flv,gsm,h264,hevc,iff,ivf,"
    "libgme,libopenmpt,loas,m4v,matroska,mlp,mov,mp3,mpc,mpc8,mpeg,mpegts,mpegvideo,mxf,nsv,nut,"
    "ogg,oma,qcp,rm,shn,tak,truehd,tta,voc,w64,wav,wtv,wv,yuv4mpegpipe";

/// Unlike "pipe:0", these names are seekable. Zero is the standard input, and the others count
/// `Request::more_files` from 1.
std::string input_name(std::size_t file) {
  return fmt::format("file:/proc/self/fd/{}", file == 0 ? 0 : file + 2);
}

constexpr std::uint32_t program_stream_picture_id = 0x1E0;

/// See `survey_film`.
bool names_streams_by_id(const home::Item& item) {
  return item.details.container == "mpeg" && !item.details.picture.parts.empty();
}

std::size_t sound_files_of(const home::Item& item) {
  return static_cast<std::size_t>(std::ranges::count_if(
      item.details.sounds, [](const auto& sound) { return sound.file != 0; }));
}

/// The prefix that makes a name stand for a range of its file. An `end` of zero is the file's.
std::string stretch_prefix(std::uint64_t first, std::uint64_t end) {
  return fmt::format("subfile,,start,{},end,{},,:", first, end);
}

std::string seek_option(std::uint64_t seek_ms) {
  return seek_ms == 0 ? "" : fmt::format("-ss {}ms", seek_ms);
}

}  // namespace

std::string input_options(unsigned threads, std::uint64_t seek_ms, std::size_t file) {
  return fmt::format(
      " -threads {} -protocol_whitelist file -format_whitelist {} -fflags +genpts {} -i {}",
      threads, demuxers, seek_option(seek_ms), input_name(file));
}

std::string film_input_options(const home::Item& item, unsigned threads, std::uint64_t seek_ms) {
  // FFmpeg is given the file in pieces, with the true depth in place of each wrong one.
  std::string pieces;
  std::uint64_t first = 0;
  for (const auto& sound : item.details.sounds) {
    if (const auto at = sound.wrong_depth_at; at > first) {
      const auto true_at = at + home::true_depth_distance;
      pieces += fmt::format("{1}{0}|{2}{0}|", input_name(0), stretch_prefix(first, at),
                            stretch_prefix(true_at, true_at + 1));
      first = at + 1;
    }
  }
  return pieces.empty()
             ? input_options(threads, seek_ms)
             : fmt::format(
                   " -threads {} -protocol_whitelist file,subfile,concat -format_whitelist mov"
                   " -fflags +genpts {} -i concat:{}{}{}",
                   threads, seek_option(seek_ms), pieces, stretch_prefix(first, 0), input_name(0));
}

std::string vobsub_input_options(const home::Item& film, std::uint64_t seek_ms) {
  const auto index = sound_files_of(film) + std::max<std::size_t>(film.parts.size(), 1);
  return fmt::format(
      " -protocol_whitelist file -format_whitelist vobsub,mpeg -seek_timestamp 1 {} -f vobsub"
      " -sub_name {} -i {}",
      seek_option(seek_ms), input_name(index + 1), input_name(index));
}

std::string joined_input_options(const home::Item& recording, unsigned threads,
                                 std::uint64_t seek_ms) {
  // The script is one argument, so tabs separate its words.
  std::string script = "ffconcat\tversion\t1.0\n";
  if (names_streams_by_id(recording)) {
    const auto declare = [&script](std::uint32_t id) {
      script += fmt::format("stream\nexact_stream_id\t{}\n", id);
    };
    declare(program_stream_picture_id);
    std::ranges::for_each(recording.details.sounds, declare, &home::SoundTrack::stream);
    for (const auto& track : recording.details.picture_subtitles) {
      if (track.file == 0) {
        declare(track.stream);
      }
    }
  }
  // The later parts of a film follow its sound files. Each file's first stretch begins at zero.
  const auto sound_files = sound_files_of(recording);
  auto parts = recording.details.picture.parts;
  for (const auto& part : parts.empty() ? recording.parts : std::vector<home::FilmPart>()) {
    parts.push_back({0, static_cast<std::uint32_t>(part.duration_ms)});
  }
  for (std::size_t index = 0, file = 0; index < parts.size(); ++index) {
    if (index != 0 && parts[index].first_byte == 0) {
      file = std::max(file, sound_files) + 1;
    }
    const auto end = index + 1 < parts.size() ? parts[index + 1].first_byte : 0;
    const auto stretch = stretch_prefix(parts[index].first_byte, end);
    script += fmt::format("file\t{}{}\nduration\t{}ms\n", is_mpeg_stream(recording) ? stretch : "",
                          input_name(file), parts[index].duration_ms);
  }
  // A part that has itself become a script can name no file that the sandbox would open.
  return fmt::format(
      " -threads {} -protocol_whitelist file,subfile,data -format_whitelist concat,{}"
      " -fflags +genpts {} -f concat -safe 0 -i data:text/plain,{}",
      threads, is_mpeg_stream(recording) ? "mpeg,mpegts" : demuxers, seek_option(seek_ms), script);
}

bool is_mpeg_stream(const home::Item& item) {
  return item.details.container == "mpegts" || item.details.container == "mpeg";
}

std::uint64_t key_frame_search_ms(const home::Item& item) {
  const auto& container = item.details.container;
  const auto seen_ms = item.details.picture.key_frame_search_ms + std::uint64_t{1000};
  if (is_mpeg_stream(item) || container == "flv") {
    return std::max<std::uint64_t>(seen_ms,
                                   10'000);  // The prober sees only a part of a large file.
  }
  // MP4 seeks by decoding times, and the key frame after a still picture may be decoded before it.
  const bool has_still = (container == "mp4" || container == "mov") && seen_ms > 1700;
  return has_still ? std::min<std::uint64_t>(seen_ms, 30'000) : 0;
}

std::string stream_specifier(const home::Item& item, std::uint32_t stream) {
  return fmt::format("{}{}", names_streams_by_id(item) ? "i:" : "", stream);
}

std::string sound_specifier(const home::Item& item, std::optional<std::uint32_t> sound) {
  const auto track = media::sound_of(item, sound);
  return item.details.sounds.empty() || track.file != 0 ? "a:0"
                                                        : stream_specifier(item, track.stream);
}

}  // namespace hearth::transcode
