#pragma once
// One gzip member (RFC 1952) in memory, by zlib.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"

#include <cstddef>
#include <string>
#include <string_view>

namespace hearth {

/// Errors: `overloaded` (no memory). Precondition: `text` is shorter than 1 GiB.
[[nodiscard]] Result<Bytes> gzip(std::string_view text);

/// Errors: `object_damaged`, also for bytes after the member and for more than `bytes_max` of
/// text. Precondition: both sizes are below 1 GiB.
[[nodiscard]] Result<std::string> gunzip(BytesView member, std::size_t bytes_max);

}  // namespace hearth
