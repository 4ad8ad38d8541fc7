#pragma once

#include <string>
#include <string_view>

namespace hearth::home {

/// Converts subtitles, lyrics or a description to UTF-8, from Unicode or a legacy code page.
[[nodiscard]] std::string decode_prose(std::string_view content);

}  // namespace hearth::home
