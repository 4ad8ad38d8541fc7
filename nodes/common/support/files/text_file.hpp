#pragma once
// Text files as people save them. Errors: those of `read_file` in files.hpp.

#include "messages/base/result.hpp"

#include <cstddef>
#include <filesystem>
#include <string>

namespace hearth {

/// The content as UTF-8, without a byte order mark.
[[nodiscard]] Result<std::string> read_text_file(const std::filesystem::path& path,
                                                 std::size_t bytes_max);

/// Also drops the white space at both ends, for a file that holds one token or key.
[[nodiscard]] Result<std::string> read_trimmed_file(const std::filesystem::path& path,
                                                    std::size_t bytes_max);

/// Text that is safe to give to a JSON parser. Errors: `value_invalid` if it is nested too deeply.
[[nodiscard]] Result<std::string> read_json_text(const std::filesystem::path& path,
                                                 std::size_t bytes_max);

}  // namespace hearth
