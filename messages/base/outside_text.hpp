#pragma once
// Text on its way in from a file or a keyboard, and on its way out to a terminal.

#include <string>
#include <string_view>

namespace hearth {

/// Converts the content of a text file: drops a byte order mark, and turns UTF-16 that has one
/// into UTF-8. Any other content is returned unchanged.
[[nodiscard]] std::string decode_text(std::string_view content);

/// Like `decode_text`, but also converts UTF-16 that has no byte order mark.
[[nodiscard]] std::string decode_unicode(std::string_view content);

/// Undoes what word processors and chat do to a code or a number: every dash becomes '-', every
/// space or line break becomes ' ', and invisible characters and the spaces at both ends go.
[[nodiscard]] std::string normalize_typed(std::string_view text);

/// Puts '?' in place of C0 and C1 controls, line separators, direction overrides and bytes that
/// are not UTF-8. The characters in `kept` stay.
[[nodiscard]] std::string mask_controls(std::string_view text, std::string_view kept = {});

/// Writes the controls that JSON allows inside strings as escapes. The value stays the same.
[[nodiscard]] std::string escape_json_controls(std::string_view json);

}  // namespace hearth
