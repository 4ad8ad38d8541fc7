#pragma once

#include "messages/base/result.hpp"
#include "nodes/common/http/message.hpp"
#include "nodes/common/http/uri.hpp"

#include <cstdint>
#include <string>

namespace hearth::gateway {

/// What every request for a page of something has.
struct PageArguments {
  http::Query query;
  std::string cursor;  ///< Empty: from the start. UTF-8, within its limit; otherwise unchecked.
  std::uint32_t limit = 0;
};

/// Errors: `value_invalid`, `cursor_invalid`.
[[nodiscard]] Result<PageArguments> page_arguments(const http::Request& request);

}  // namespace hearth::gateway
