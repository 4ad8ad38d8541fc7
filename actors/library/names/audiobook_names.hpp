#pragma once

#include <string_view>

namespace hearth::home {

/// Whether a genre or a release type has a word for audiobooks.
[[nodiscard]] bool names_audiobooks(std::string_view text);
/// Whether the file is an M4B, or lies below a folder such as "Audiobooks". `path` is absolute.
[[nodiscard]] bool is_audiobook_path(std::string_view path);

}  // namespace hearth::home
