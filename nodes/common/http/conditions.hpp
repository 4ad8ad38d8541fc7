#pragma once
// Conditional requests for files that have a strong ETag and no date. Source: RFC 9110 section 13.

#include "nodes/common/http/message.hpp"

#include <string_view>

namespace hearth::http {

enum class Condition {
  proceed,
  not_modified,         ///< 304: If-None-Match names what the client has.
  precondition_failed,  ///< 412: If-Match names another version.
};

/// For GET and HEAD of a file that exists.
[[nodiscard]] Condition evaluate_conditions(const Fields& fields, std::string_view etag);

/// Whether Accept-Encoding names gzip with a weight above zero. Source: RFC 9110, 12.5.3.
[[nodiscard]] bool accepts_gzip(const Fields& fields);

}  // namespace hearth::http
