#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace hearth::home {

/// Removes the differences that people do not type: case, accents, width, ligatures, and katakana
/// against hiragana. Tabs and newlines become ' ' and punctuation becomes ASCII. Each code point is
/// folded by itself, so a substring stays a substring. Bytes that are not UTF-8 are kept.
[[nodiscard]] std::string fold_letters(std::string_view text);
/// Returns up to `bytes_max` leading bytes of `text` without case, accents, spaces or punctuation.
[[nodiscard]] std::string first_letters(std::string_view text, std::size_t bytes_max);

/// Folds case and spacing as `name_key` does, but faster for ASCII. Accents and punctuation stay.
[[nodiscard]] std::string caseless(std::string_view text);
/// As `caseless`, but punctuation that looks alike is alike too, such as all dashes. It
/// is for tags and titles, and never for the names of persons, accounts, playlists or paths.
[[nodiscard]] std::string tag_key(std::string_view text);
/// Whether `tag_key` and `caseless` differ for `text`.
[[nodiscard]] bool has_lookalike_punctuation(std::string_view text);

[[nodiscard]] std::string_view name_stem(std::string_view name);
/// The directory and the last component of a path. The directory of a bare name is empty.
[[nodiscard]] std::pair<std::string_view, std::string_view> split_path(std::string_view path);

}  // namespace hearth::home
