#pragma once

#include <string_view>

namespace hearth::home {

/// Whether a tag's value, such as a genre, contains "audiobook" in one of several languages.
[[nodiscard]] bool names_audiobooks(std::string_view text);
/// Whether the file is an M4B, or lies below a folder such as "Audiobooks". `path` is absolute.
[[nodiscard]] bool is_audiobook_path(std::string_view path);

}  // namespace hearth::home
