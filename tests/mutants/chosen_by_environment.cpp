// hearth-mutated is the program `hearth` with the mistake that HEARTH_MUTANT names.

#include "tests/mutants/mutants.hpp"

#include <cstdlib>

namespace {

[[gnu::constructor]] void choose_mutant() {
  const char* name = ::secure_getenv("HEARTH_MUTANT");
  hearth::mutants::chosen = name == nullptr ? "" : name;
}

}  // namespace
