#include "nodes/home/api/page_arguments.hpp"

#include "messages/base/text.hpp"
#include "messages/home/home_messages.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/home/api/library_arguments.hpp"

#include <fmt/format.h>
#include <utility>

namespace hearth::gateway {

Result<PageArguments> page_arguments(const http::Request& request) {
  auto query = http::Query::parse(request.query);
  if (!query) {
    return Error{ErrorCode::value_invalid, "the query is not percent-encoded properly"};
  }
  for (const auto* name : {"parent", "cursor", "limit", "q", "view", "offset", "sort"}) {
    if (query->count(name) > 1) {
      return Error{ErrorCode::value_invalid, fmt::format("{} is given more than once", name)};
    }
  }
  auto limit = query->find("limit") ? number_in(*query, "limit", 1, limits::page_items_max)
                                    : std::uint32_t{limits::page_items_default};
  if (!limit) {
    return limit.error();
  }
  auto cursor = query->find("cursor").value_or("");
  if (cursor.size() > limits::cursor_bytes_max || !is_utf8(cursor)) {
    return Error{ErrorCode::cursor_invalid, "this cursor was never given"};
  }
  return PageArguments{std::move(*query), std::move(cursor), limit.value()};
}

}  // namespace hearth::gateway
