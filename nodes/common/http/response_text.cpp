#include "nodes/common/http/response_text.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/text.hpp"

#include <algorithm>
#include <fmt/chrono.h>
#include <fmt/format.h>
#include <iterator>

namespace hearth::http {

namespace {

/// "content-type" becomes "Content-Type". A name that has capitals stays as it is.
std::string capitalised(std::string_view name) {
  std::string text(name);
  if (text != ascii_lower(name)) {
    return text;
  }
  for (std::size_t i = 0; i < text.size(); ++i) {
    if ((i == 0 || text[i - 1] == '-') && text[i] >= 'a' && text[i] <= 'z') {
      text[i] = static_cast<char>(text[i] - 'a' + 'A');
    }
  }
  return name == "etag" ? "ETag" : text;
}

}  // namespace

std::string clean_field_value(std::string value) {
  value.erase(std::remove_if(value.begin(), value.end(), is_control), value.end());
  return value;
}

std::string head_text(const Response& response, const Framing& framing) {
  std::string text;
  auto out = std::back_inserter(text);
  fmt::format_to(out, "HTTP/1.1 {} {}\r\n", response.status, reason_of(response.status));
  const auto add = [&](std::string_view name, std::string_view value) {
    text += framing.capitalises_fields ? capitalised(name) : std::string(name);
    text.append(": ").append(value).append("\r\n");
  };
  for (const auto& field : response.fields.all()) {
    add(field.spelling, clean_field_value(field.value));
  }
  add("x-content-type-options", "nosniff");
  add("hearth-answer", "1");  // It tells our answers from those that a proxy makes itself.
  add("date", http_date(framing.now));
  if (framing.is_chunked) {
    add("transfer-encoding", "chunked");
  } else if (response.status != 204 && response.status != 304 &&
             framing.content_length != length_unknown) {
    add("content-length", std::to_string(framing.content_length));
  }
  add("connection", framing.keep_alive ? "keep-alive" : "close");
  text += "\r\n";
  return text;
}

std::string http_date(std::time_t at) {
  return fmt::format("{:%a, %d %b %Y %T} GMT", fmt::gmtime(at));
}

}  // namespace hearth::http
