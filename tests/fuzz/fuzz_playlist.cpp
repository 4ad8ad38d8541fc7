// Any bytes as an M3U or PLS file.

#include "messages/base/check.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/scan/decode/playlist_text.hpp"

#include <cstddef>
#include <cstdint>

namespace fuzz_playlist {

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const auto answer = hearth::home::parse_playlist({reinterpret_cast<const char*>(data), size});
  HEARTH_CHECK(answer.playlist.size() <= hearth::home::playlist_items_max);
  for (const auto& entry : answer.playlist) {
    HEARTH_CHECK(!entry.empty() && hearth::is_utf8(entry));
  }
  return 0;
}

}  // namespace fuzz_playlist
