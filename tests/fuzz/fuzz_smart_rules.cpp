// Any bytes as an .nsp file. What is accepted is stored in a form that reads as itself.

#include "actors/library/marks/smart_rules.hpp"
#include "messages/base/check.hpp"

#include <cstddef>
#include <cstdint>

namespace fuzz_smart_rules {

int test_one_input(const std::uint8_t* data, std::size_t size) {
  namespace home = hearth::home;
  if (const auto file = home::read_smart_file({reinterpret_cast<const char*>(data), size})) {
    const auto& json = file.value().json;
    HEARTH_CHECK(home::read_smart_file(json).value().json == json);
    for (const auto defaults : {home::SmartDefaults::hearth, home::SmartDefaults::navidrome}) {
      static_cast<void>(home::parse_smart_rules(json, defaults));
    }
  }
  return 0;
}

}  // namespace fuzz_smart_rules
