#pragma once
// Names whose encoding is not stated: old tags, file names, and files that list them.

#include <string>
#include <string_view>

namespace hearth {

/// Returns ICU's name for the most plausible encoding of `bytes`. Well-formed UTF-8 is "UTF-8",
/// and "windows-1252" wins unless another code page fits clearly better. The guess improves with
/// the length, so pass all texts from one source together, separated by line breaks.
[[nodiscard]] const char* guess_encoding(std::string_view bytes);

/// Converts from an encoding that ICU knows. Invalid bytes are replaced.
[[nodiscard]] std::string convert_to_utf8(std::string_view bytes, const char* encoding);

/// Converts a file of names, such as a cue sheet or a playlist, from Unicode or a legacy code page.
[[nodiscard]] std::string decode_name_list(std::string_view content);

/// Turns a file name of any bytes into UTF-8 in NFC, with spaces in place of control characters.
[[nodiscard]] std::string display_name(std::string_view name);

}  // namespace hearth
