#pragma once

#include <string_view>

namespace hearth::cli {

// The build writes the definitions of these three into one small source file.
extern const char* const version;     ///< The release, as MAJOR.MINOR.PATCH.
extern const char* const commit;      ///< Eight hexadecimal digits, or "unknown".
extern const char* const build_name;  ///< For people: "VERSION (COMMIT)".

inline constexpr std::string_view compiler = __VERSION__;

}  // namespace hearth::cli
