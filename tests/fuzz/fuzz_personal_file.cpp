// Any bytes as a file of personal data. What is accepted must pass the wire and be exportable.

#include "messages/base/check.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/home/personal_events.hpp"
#include "nodes/home/api/personal_file.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string_view>

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const auto changes =
      hearth::gateway::read_personal_file({reinterpret_cast<const char*>(data), size});
  for (const auto& change :
       changes ? changes.value().changes : std::vector<hearth::home::ChangePersonal>()) {
    const hearth::home::PersonalChanged sent{{}, 0, change};
    HEARTH_CHECK(hearth::decode<hearth::home::PersonalChanged>(hearth::encode(sent)).value() ==
                 sent);
    for (const auto& item : change.imported) {
      HEARTH_CHECK(std::ranges::count(hearth::gateway::m3u_entry(item), '\n') <= 2);
    }
  }
  return 0;
}
