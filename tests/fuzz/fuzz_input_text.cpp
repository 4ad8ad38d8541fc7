// The content of a text file, through decoding, the TOML reader and the filter for terminals.

#include "messages/base/check.hpp"
#include "messages/base/outside_text.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/support/text/quantity.hpp"
#include "storage/input/toml_text.hpp"

#include <cstdint>
#include <string>

namespace fuzz_input_text {

using namespace hearth;

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const auto text = decode_text({reinterpret_cast<const char*>(data), size});
  static_cast<void>(input::parse_toml(text));
  const auto masked = mask_controls(text);
  HEARTH_CHECK(is_utf8(masked) && masked.find('\x1b') == std::string::npos);
  if (const auto bytes = parse_bytes(text)) {
    HEARTH_CHECK(parse_bytes(std::to_string(*bytes)) == bytes);
  }
  if (const auto rate = parse_rate(text)) {
    HEARTH_CHECK(parse_rate(std::to_string(*rate) + " B/s") == rate);
  }
  return 0;
}

}  // namespace fuzz_input_text
