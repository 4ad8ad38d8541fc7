#include "nodes/home/transcode/ffmpeg_input.hpp"

#include "nodes/home/media/track_choice.hpp"

#include <fmt/format.h>
#include <iterator>
#include <sstream>
#include <string_view>

namespace hearth::transcode {

namespace {

/// Self-contained formats only. Demuxers such as concat, hls and dash open what a file names.
constexpr std::string_view demuxers =
    "aac,ac3,aiff,amr,ape,asf,au,avi,caf,dsf,dss,dts,dtshd,dv,eac3,flac,flv,gsm,h264,hevc,iff,ivf,"
    "libgme,libopenmpt,loas,m4v,matroska,mlp,mov,mp3,mpc,mpc8,mpeg,mpegts,mpegvideo,mxf,nsv,nut,"
    "ogg,oma,qcp,rm,shn,tak,truehd,tta,voc,w64,wav,wtv,wv,yuv4mpegpipe";

}  // namespace

std::string input_options(unsigned threads, std::uint64_t seek_ms) {
  // Unlike "pipe:0", this name of the standard input is seekable.
  return fmt::format(
      " -threads {} -protocol_whitelist file -format_whitelist {} -fflags +genpts {} -i "
      "file:/proc/self/fd/0",
      threads, demuxers, seek_ms == 0 ? "" : fmt::format("-ss {}ms", seek_ms));
}

std::uint64_t key_frame_search_ms(const home::Item& item) {
  const auto& container = item.details.container;
  return container == "mpegts" || container == "mpeg" ? 10'000 : 0;
}

std::string sound_specifier(const home::Item& item, std::optional<std::uint32_t> sound) {
  return item.details.sounds.empty() ? "a:0" : std::to_string(media::sound_of(item, sound).stream);
}

std::vector<std::string> split_options(const std::string& options) {
  std::istringstream words(options);
  return {std::istream_iterator<std::string>(words), std::istream_iterator<std::string>()};
}

}  // namespace hearth::transcode
