// Any bytes as a .hearthignore file, against paths that make its patterns backtrack.

#include "messages/base/check.hpp"
#include "nodes/home/scan/skip_rules.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

namespace fuzz_ignore_rules {

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const hearth::home::IgnoreRules rules({reinterpret_cast<const char*>(data), size}, "", nullptr);
  std::string deep;
  for (int level = 0; level < 32; ++level) {
    deep += "a/";
  }
  for (const auto& path : {std::string(255, 'a'), deep + "a.mp3"}) {
    HEARTH_CHECK(!rules.ignores(path, true) || !rules.is_blank());
  }
  return 0;
}

}  // namespace fuzz_ignore_rules
