// Any bytes as an exclusion file, against paths that make its patterns backtrack.

#include "messages/base/check.hpp"
#include "nodes/home/scan/skip_rules.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

namespace fuzz_ignore_rules {

int test_one_input(const std::uint8_t* data, std::size_t size) {
  using hearth::home::PatternSyntax;
  hearth::home::IgnoreRules rules({reinterpret_cast<const char*>(data), size}, "", nullptr,
                                  size % 2 == 0 ? PatternSyntax::gitignore : PatternSyntax::plex);
  if (size % 3 == 0) {
    rules.drop_catch_alls();
  }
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
