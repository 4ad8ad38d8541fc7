// Any bytes as a Library.xml. What is accepted must be JSON.

#include "messages/base/check.hpp"
#include "nodes/common/import/itunes_library.hpp"
#include "storage/input/bounded_json.hpp"

#include <cstddef>
#include <cstdint>

namespace fuzz_itunes_library {

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const auto file =
      hearth::moving::convert_itunes_library({reinterpret_cast<const char*>(data), size});
  HEARTH_CHECK(!file || hearth::input::check_json(file.value()).ok());
  return 0;
}

}  // namespace fuzz_itunes_library
