// Any bytes as an .nsp file. What is accepted is stored in a form that reads as itself.

#include "actors/library/personal/smart_rules.hpp"
#include "messages/base/check.hpp"

#include <cstddef>
#include <cstdint>

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const auto rules = hearth::home::compact_smart_rules({reinterpret_cast<const char*>(data), size});
  HEARTH_CHECK(!rules || hearth::home::compact_smart_rules(*rules) == rules);
  return 0;
}
