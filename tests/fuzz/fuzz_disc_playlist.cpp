// Any bytes as the MPLS playlist of a Blu-ray.

#include "messages/base/check.hpp"
#include "nodes/home/scan/disc_playlist.hpp"

#include <cstddef>
#include <cstdint>
#include <set>

namespace fuzz_disc_playlist {

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const auto playlist =
      hearth::home::parse_disc_playlist({reinterpret_cast<const char*>(data), size});
  const std::set<std::string> distinct(playlist.clips.begin(), playlist.clips.end());
  HEARTH_CHECK(distinct.size() == playlist.clips.size() && distinct.size() * 22 <= size);
  HEARTH_CHECK(!distinct.empty() || playlist.duration_ms == 0);
  for (const auto& clip : distinct) {
    HEARTH_CHECK(clip.size() == 5 && clip.find_first_not_of("0123456789") == std::string::npos);
  }
  return 0;
}

}  // namespace fuzz_disc_playlist
