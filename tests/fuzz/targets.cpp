
#include "targets.hpp"

#include "messages/base/invariant.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <iostream>

#define HEARTH_FUZZ_TARGET(name, seeds, limit_kib)                  \
  namespace fuzz_##name {                                           \
    int test_one_input(const std::uint8_t* data, std::size_t size); \
  }
#include "targets.inc"
#undef HEARTH_FUZZ_TARGET

namespace hearth::fuzz {

namespace {

#define HEARTH_FUZZ_TARGET(name, seeds, limit_kib) \
  Target{#name, fuzz_##name::test_one_input, seeds, limit_kib},
constexpr std::array targets{
#include "targets.inc"
};

const Target* chosen = nullptr;

}  // namespace

const Target& chosen_target() {
  return *chosen;
}

}  // namespace hearth::fuzz

extern "C" int LLVMFuzzerInitialize(int* argc, char*** argv) {
  using namespace hearth::fuzz;
  hearth::set_invariants_fatal();
  const std::string_view name = *argc > 1 ? (*argv)[1] : "";
  chosen = std::ranges::find(targets, name, &Target::name);
  if (chosen == targets.end()) {
    if (!name.empty()) {
      std::cerr << "There is no fuzz target '" << name << "'. Give one of these first:\n";
    }
    for (const auto& target : targets) {
      std::cout << target.name << '\n';
    }
    std::exit(name.empty() ? 0 : 2);
  }
  (*argv)[1] = (*argv)[0];
  ++*argv;
  --*argc;
  return 0;
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  return hearth::fuzz::chosen_target().test_one_input(data, size);
}
