// Any text as the link of a device that waits to be paired.

#include "messages/base/check.hpp"
#include "messages/directory/pairing_link.hpp"

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace fuzz_pairing_link {

int test_one_input(const std::uint8_t* data, std::size_t size) {
  using namespace hearth::directory;  // NOLINT(google-build-using-namespace)
  const auto link = read_pairing_link({reinterpret_cast<const char*>(data), size});
  HEARTH_CHECK(!link || read_pairing_link(to_text(*link, "http://127.0.0.1:24371/")) == link);
  return 0;
}

}  // namespace fuzz_pairing_link
