#include "nodes/common/http/http2_stream.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/head_lint.hpp"

#include <algorithm>
#include <utility>

namespace hearth::http {

void Http2Request::add_field(std::string_view name, std::string_view value) {
  constexpr std::size_t field_overhead_bytes = 32;  // RFC 9113 6.5.2
  auto size = name.size() + value.size() + field_overhead_bytes;
  if (name == ":path" && !long_query_path_.empty() && value.starts_with(long_query_path_) &&
      size > head_bytes_left_ / 2) {
    long_query_bytes_ = value.size() - std::min(value.find('?'), value.size());
    size -= long_query_bytes_;
  }
  if (long_query_bytes_ > body_bytes_max_) {
    refusal_ = query_too_long();
    return;
  }
  if (refusal_ || size > head_bytes_left_) {
    refusal_ = head_too_large();
    return;
  }
  head_bytes_left_ -= size;
  if (name == ":method") {
    request_.method = value;
  } else if (name == ":path") {
    target_ = value;
  } else if (name == ":authority") {
    authority_ = value;
  } else if (name == "cookie") {
    cookies_.append(cookies_.empty() ? "" : "; ").append(value);  // RFC 9113 8.2.3
  } else if (!name.starts_with(':')) {
    request_.fields.add(name, std::string(value));
  }
}

void Http2Request::add_body(std::string_view bytes) {
  if (!refusal_ && body_bytes() + bytes.size() > body_bytes_max_) {
    refusal_ = body_over_limit(body_bytes_max_);
  }
  request_.body.append(refusal_ ? std::string_view() : bytes);
}

ReadOutcome Http2Request::take() {
  auto request = std::exchange(request_, {});
  if (refusal_) {
    return *refusal_;
  }
  if (!authority_.empty()) {
    if (ascii_lower(request.fields.find("host").value_or(authority_)) != ascii_lower(authority_)) {
      return Refusal{400, "request_malformed", ":authority and Host name different hosts."};
    }
    request.fields.set("host", authority_);
  }
  if (!cookies_.empty()) {
    request.fields.add("cookie", std::move(cookies_));
  }
  // Only CONNECT has no path, and `split_target` refuses it.
  const auto target = std::exchange(target_, {});
  if (auto refusal = split_target(target.empty() ? "*" : target, request)) {
    return *refusal;
  }
  return request;
}

}  // namespace hearth::http
