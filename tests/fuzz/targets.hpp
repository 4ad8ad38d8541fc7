#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace hearth::fuzz {

/// Target is one call of `hearth_fuzz` in CMakeLists.txt.
struct Target {
  std::string_view name;
  int (*test_one_input)(const std::uint8_t* data, std::size_t size);
  std::string_view seeds;    ///< A folder below tests/.
  unsigned input_limit_kib;  ///< Zero: the target has no limit, and no bounds on its cost.
};

/// The one that `LLVMFuzzerInitialize` has chosen.
[[nodiscard]] const Target& chosen_target();

}  // namespace hearth::fuzz

/// Takes the name of the target from the first argument. Without one, it lists them and exits.
extern "C" int LLVMFuzzerInitialize(int* argc, char*** argv);
