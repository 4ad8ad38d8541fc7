// Any bytes as a subtitle file, through FFmpeg's demuxers and decoders.

#include "messages/base/check.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/scan/decode/subtitle_converter.hpp"

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace fuzz_subtitles {

int test_one_input(const std::uint8_t* data, std::size_t size) {
  namespace home = hearth::home;
  const home::ByteSource file(std::string_view(reinterpret_cast<const char*>(data), size));
  const auto text =
      home::convert_subtitles(file, *home::media_type_of("film.srt"), 0, home::CueFormat::srt);
  HEARTH_CHECK(hearth::is_utf8({reinterpret_cast<const char*>(text.data()), text.size()}));
  return 0;
}

}  // namespace fuzz_subtitles
