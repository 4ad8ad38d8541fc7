#pragma once

#include <string>
#include <string_view>

namespace hearth {

/// The absolute path of a program that is installed with Hearth, such as "hearth-prober".
///
/// It is looked for beside the executable or shared library that contains this code, and, for a
/// library in PREFIX/lib* or PREFIX/lib*/TRIPLET, in PREFIX/bin. PATH and the current folder are
/// never searched. If the program is missing, the result is the place where it was expected.
/// Reads /proc/self/maps, so keep the result. Any thread.
[[nodiscard]] std::string companion_program(std::string_view name);

}  // namespace hearth
