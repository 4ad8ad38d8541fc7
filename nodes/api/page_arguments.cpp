#include "nodes/api/page_arguments.hpp"

#include "messages/base/limits.hpp"
#include "messages/base/text.hpp"
#include "nodes/http/text.hpp"

#include <charconv>
#include <fmt/format.h>
#include <utility>

namespace hearth::gateway {

namespace {

Result<std::uint32_t> limit_of(const http::Query& query) {
  const auto text = query.find("limit");
  if (!text) {
    return static_cast<std::uint32_t>(limits::page_items_default);
  }
  std::uint32_t limit = 0;
  const auto* end = text->data() + text->size();
  const auto read = std::from_chars(text->data(), end, limit);
  if (!http::all_digits(*text) || read.ec != std::errc{} || read.ptr != end || limit < 1 ||
      limit > limits::page_items_max) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("limit is not a number from 1 to {}", limits::page_items_max)};
  }
  return limit;
}

}  // namespace

Result<PageArguments> page_arguments(const http::Request& request) {
  auto query = http::Query::parse(request.query);
  if (!query) {
    return Error{ErrorCode::value_invalid, "the query is not percent-encoded properly"};
  }
  for (const auto* name : {"parent", "cursor", "limit", "q"}) {
    if (query->count(name) > 1) {
      return Error{ErrorCode::value_invalid, fmt::format("{} is given more than once", name)};
    }
  }
  auto limit = limit_of(*query);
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
