// Any bytes at an edge's port. The reader says the same of them whole as in pieces, and keeps them
// unchanged.

#include "actors/edge/client_hello.hpp"
#include "messages/base/check.hpp"
#include "messages/edge/home_name.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>

namespace fuzz_client_hello {

namespace {

using hearth::BytesView;
using hearth::edge::ClientHello;

struct Outcome {
  hearth::ErrorCode error = hearth::ErrorCode::none;
  std::optional<ClientHello> hello;
  friend bool operator==(const Outcome&, const Outcome&) = default;
};

Outcome read(BytesView bytes, std::size_t piece) {
  hearth::edge::ClientHelloReader reader;
  for (auto rest = bytes; !rest.empty();) {
    HEARTH_CHECK(reader.room() > 0);
    const auto part = rest.first(std::min({piece, rest.size(), reader.room()}));
    rest = rest.subspan(part.size());
    const auto hello = reader.feed(part);
    if (!hello) {
      return {hello.error().code, {}};
    }
    if (hello.value()) {
      HEARTH_CHECK(std::equal(reader.received().begin(), reader.received().end(), bytes.begin()));
      return {{}, hello.value()};
    }
  }
  return {};
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const auto whole = read({data, size}, size);
  HEARTH_CHECK(whole == read({data, size}, 1 + size % 7));
  if (!whole.hello) {
    return 0;
  }
  if (const auto label = hearth::edge::label_in(whole.hello->server_name, "homes.test")) {
    hearth::NodeId home;
    std::copy(label->bytes.begin(), label->bytes.end(), home.bytes.begin());
    HEARTH_CHECK(hearth::edge::host_name_of(home, "homes.test") == whole.hello->server_name);
  }
  return 0;
}

}  // namespace fuzz_client_hello
