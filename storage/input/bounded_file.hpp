#pragma once
// Reads whole files within a size limit. docs/dev/bounds.md lists the limits.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"

#include <cstddef>
#include <filesystem>
#include <string>

namespace hearth::input {

/// The error code for the `errno` of a failed call on a file.
[[nodiscard]] ErrorCode file_error_code(int error_number);

/// Reads a file, device or pipe to its end. A pipe may take as long as its writer needs, but a
/// writer must have opened it within two seconds.
/// Errors: those of `file_error_code`; `value_invalid` beyond `bytes_max` or without a writer.
[[nodiscard]] Result<Bytes> read_bytes(const std::filesystem::path& path, std::size_t bytes_max);

/// Like `read_bytes`, followed by `decode_text`.
[[nodiscard]] Result<std::string> read_text(const std::filesystem::path& path,
                                            std::size_t bytes_max);

}  // namespace hearth::input
