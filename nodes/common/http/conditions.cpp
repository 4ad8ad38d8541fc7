#include "nodes/common/http/conditions.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/text.hpp"

#include <algorithm>

namespace hearth::http {

namespace {

std::string_view opaque_tag(std::string_view tag) {
  return tag.substr(0, 2) == "W/" ? tag.substr(2) : tag;
}

// Our tags hold no commas, so splitting inside a foreign quoted tag cannot make one of ours.
bool names(std::string_view list, std::string_view etag, bool weakly) {
  const auto tags = list_elements(list);
  return std::any_of(tags.begin(), tags.end(), [&etag, weakly](std::string_view tag) {
    return tag == "*" || (weakly ? opaque_tag(tag) : tag) == etag;
  });
}

}  // namespace

Condition evaluate_conditions(const Fields& fields, std::string_view etag) {
  if (const auto if_match = fields.find("if-match"); if_match && !names(*if_match, etag, false)) {
    return Condition::precondition_failed;
  }
  if (const auto if_none = fields.find("if-none-match"); if_none && names(*if_none, etag, true)) {
    return Condition::not_modified;
  }
  return Condition::proceed;
}

bool accepts_gzip(const Fields& fields) {
  const auto accepted = ascii_lower(fields.find("accept-encoding").value_or(""));
  return std::ranges::any_of(list_elements(accepted), [](std::string_view element) {
    const auto weight = element.find(';');
    return trimmed(element.substr(0, weight)) == "gzip" &&
           (weight == std::string_view::npos ||
            element.find_first_of("123456789", weight) != std::string_view::npos);
  });
}

}  // namespace hearth::http
