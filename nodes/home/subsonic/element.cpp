#include "nodes/home/subsonic/element.hpp"

#include "messages/base/outside_text.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>

namespace hearth::subsonic {

namespace {

constexpr std::int64_t end_of_year_9999_ms = 253'402'300'799'000;

/// Whether both formats take `text` as it is. Outside ASCII, the characters that either one escapes
/// or replaces begin with one of three bytes.
bool is_plain(std::string_view text) {
  bool is_ascii = true;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    is_ascii = is_ascii && byte < 0x80;
    if (byte < ' ' || byte == 0x7F || byte == 0xC2 || byte == 0xE2 || byte == 0xEF || c == '"' ||
        c == '\\' || c == '&' || c == '<' || c == '>') {
      return false;
    }
  }
  return is_ascii || is_utf8(text);
}

/// XML 1.0 cannot carry U+FFFE, U+FFFF or most C0 controls, even as character references.
void append_xml(std::string_view text, std::string& out) {
  const auto valid = is_utf8(text) ? std::string(text) : mask_controls(text);
  for (const char c : markup_escaped(valid, "&<>\"\t\n\r")) {
    if (static_cast<unsigned char>(c) < 0x20) {
      out += "\uFFFD";
    } else if ((c == '\xBE' || c == '\xBF') && out.ends_with("\xEF\xBF")) {
      out += '\xBD';
    } else {
      out += c;
    }
  }
}

}  // namespace

void Element::begin_field(std::string_view name) {
  if (format_ != Format::json) {
    fields_.append(" ").append(name).append("=");
  } else {
    fields_.append(fields_.empty() ? "\"" : ",\"").append(name).append("\":");
  }
}

Element& Element::literal(std::string_view name, std::string_view value) {
  begin_field(name);
  const std::string_view quote = format_ != Format::json ? "\"" : "";
  fields_.append(quote).append(value).append(quote);
  return *this;
}

Element& Element::text(std::string_view name, std::string_view value) {
  begin_field(name);
  if (is_plain(value)) {
    fields_.append("\"").append(value).append("\"");
  } else if (format_ == Format::json) {
    fields_ += json_text(value);
  } else {
    fields_ += '"';
    append_xml(value, fields_);
    fields_ += '"';
  }
  return *this;
}

Element& Element::number(std::string_view name, std::uint64_t value) {
  return literal(name, std::to_string(value));
}

Element& Element::decimal(std::string_view name, double value) {
  return std::isfinite(value) ? literal(name, fmt::format("{}", value)) : *this;
}

Element& Element::flag(std::string_view name, bool value) {
  return literal(name, value ? "true" : "false");
}

Element& Element::time(std::string_view name, std::int64_t unix_ms) {
  const Millis since_epoch{std::clamp<std::int64_t>(unix_ms, 0, end_of_year_9999_ms)};
  return text(name, time_text(WallTime{since_epoch}));
}

Element& Element::optional_text(std::string_view name, std::string_view value) {
  return value.empty() ? *this : text(name, value);
}

Element& Element::optional_number(std::string_view name, std::uint64_t value) {
  return value == 0 ? *this : number(name, value);
}

Element& Element::optional_time(std::string_view name, std::int64_t unix_ms) {
  return unix_ms == 0 ? *this : time(name, unix_ms);
}

Element& Element::text_element(std::string_view name, std::string_view value) {
  return format_ == Format::json || value.empty() ? optional_text(name, value)
                                                  : child(name, Element(format_).content(value));
}

Element& Element::content(std::string_view value) {
  if (format_ == Format::json) {
    return text("value", value);
  }
  append_xml(value, children_);
  return *this;
}

Element& Element::child(std::string_view name, const Element& element) {
  if (format_ == Format::json) {
    begin_field(name);
  }
  element.write(name, format_ == Format::json ? fields_ : children_);
  return *this;
}

Element& Element::list(const ElementList& elements) {
  if (format_ == Format::json) {
    begin_field(elements.name_);
    fields_.reserve(fields_.size() + elements.members_.size() + 2);
    fields_.append("[").append(elements.members_).append("]");
  } else {
    children_ += elements.members_;
  }
  return *this;
}

void Element::write(std::string_view name, std::string& out) const {
  // Without room for the closing tag, a long list would be copied twice.
  constexpr std::size_t tags_bytes = 128;
  if (const auto size = fields_.size() + children_.size() + tags_bytes; size > out.capacity()) {
    out.reserve(out.size() + size);
  }
  if (format_ == Format::json) {
    out.append("{").append(fields_).append("}");
  } else if (children_.empty()) {
    out.append("<").append(name).append(fields_).append("/>");
  } else {
    out.append("<").append(name).append(fields_).append(">");
    out.append(children_).append("</").append(name).append(">");
  }
}

void ElementList::begin_member() {
  if (size_++ != 0 && format_ == Format::json) {
    members_ += ',';
  }
}

ElementList& ElementList::add(const Element& element) {
  begin_member();
  element.write(name_, members_);
  return *this;
}

ElementList& ElementList::add(std::uint64_t number) {
  if (format_ != Format::json) {
    return add(Element(format_).content(std::to_string(number)));
  }
  begin_member();
  members_ += std::to_string(number);
  return *this;
}

ElementList& ElementList::add(std::string_view text) {
  if (format_ != Format::json) {
    return add(Element(format_).content(text));
  }
  begin_member();
  if (is_plain(text)) {
    members_.append("\"").append(text).append("\"");
  } else {
    members_ += json_text(text);
  }
  return *this;
}

}  // namespace hearth::subsonic
