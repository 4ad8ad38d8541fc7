// Any bytes from a trusted proxy. The parser decides within its bound, and no later byte changes
// what it has decided.

#include "actors/edge/proxy_header.hpp"
#include "messages/base/check.hpp"

#include <cstddef>
#include <cstdint>

namespace fuzz_proxy_header {

int test_one_input(const std::uint8_t* data, std::size_t size) {
  using hearth::edge::parse_proxy_header;
  using hearth::edge::proxy_header_bytes_max;
  const auto whole = parse_proxy_header({data, size});
  // As the edge calls it when each byte comes alone.
  for (std::size_t length = 0; length <= size; ++length) {
    const auto part = parse_proxy_header({data, length});
    if (!part) {
      HEARTH_CHECK(!whole);
      return 0;
    }
    if (const auto& header = part.value()) {
      HEARTH_CHECK(header->size == length && whole && whole.value() == header);
      HEARTH_CHECK(!header->client ||
                   hearth::AddressRange::parse(header->client->address()) == header->client);
      return 0;
    }
    HEARTH_CHECK(length < proxy_header_bytes_max);
  }
  return 0;
}

}  // namespace fuzz_proxy_header
