#include "nodes/home/subsonic/element.hpp"

#include "messages/base/outside_text.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <fmt/format.h>
#include <utility>

namespace hearth::subsonic {

namespace {

constexpr std::int64_t end_of_year_9999_ms = 253'402'300'799'000;

/// Whether both formats take `text` as it is. Outside ASCII, the characters that either one escapes
/// or replaces begin with one of three bytes.
bool is_plain(std::string_view text) {
  enum : std::uint8_t { beyond_ascii = 1, escaped = 2 };
  static constexpr auto kinds = [] {
    std::array<std::uint8_t, 256> table{};
    std::fill_n(table.begin(), ' ', escaped);
    std::fill(table.begin() + 0x80, table.end(), beyond_ascii);
    for (const char c : std::string_view("\x7F\xC2\xE2\xEF\"\\&<>")) {
      table.at(static_cast<unsigned char>(c)) = escaped;
    }
    return table;
  }();
  unsigned found = 0;
  for (const char c : text) {
    found |= kinds[static_cast<unsigned char>(c)];
  }
  return found == 0 || (found == beyond_ascii && is_utf8(text));
}

void make_room(std::string& out, std::size_t bytes) {
  constexpr std::size_t first_bytes = 120;
  if (const auto size = out.size() + bytes; size > out.capacity()) {
    out.reserve(std::max(4 * size, first_bytes));  // Pages that stay unused cost nothing.
  }
}

/// A song has about a hundred fields, and a call of `append` for each part costs more than copying.
template <class... Parts>
void append_all(std::string& out, const Parts&... parts) {
  const auto begin = out.size();
  const auto bytes = (std::string_view(parts).size() + ...);
  make_room(out, bytes);
  out.resize(begin + bytes);
  auto* at = out.data() + begin;
  ((at = std::ranges::copy(std::string_view(parts), at).out), ...);
}

void append_part(std::string& out, const std::string& part) {
  make_room(out, part.size() + 1);
  out += part;
}

/// A list of megabytes gives its memory, instead of being copied at each level of the document.
void append_part(std::string& out, std::string&& part) {
  constexpr std::size_t copied_bytes_max = 16'384;
  if (part.size() > std::max(out.size(), copied_bytes_max)) {
    out = std::move(part.insert(0, out));
  } else {
    append_part(out, part);
  }
}

template <class Text>
void write_element(Format format, std::string_view name, Text&& fields, Text&& children,
                   std::string& out) {
  if (format == Format::json) {
    out += '{';
    append_part(out, std::forward<Text>(fields));
    out += '}';
  } else if (children.empty()) {
    append_all(out, "<", name, fields, "/>");
  } else {
    append_all(out, "<", name, fields, ">");
    append_part(out, std::forward<Text>(children));
    append_all(out, "</", name, ">");
  }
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

void Element::add_field(std::string_view name, std::string_view quote, std::string_view value) {
  if (format_ != Format::json) {
    append_all(fields_, " ", name, "=\"", value, "\"");
  } else {
    append_all(fields_, fields_.empty() ? "\"" : ",\"", name, "\":", quote, value, quote);
  }
}

Element& Element::literal(std::string_view name, std::string_view value) {
  add_field(name, {}, value);
  return *this;
}

Element& Element::text(std::string_view name, std::string_view value) {
  if (is_plain(value)) {
    add_field(name, "\"", value);
    return *this;
  }
  std::string escaped;
  format_ == Format::json ? append_all(escaped, json_text(value)) : append_xml(value, escaped);
  return literal(name, escaped);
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

Element& Element::child(std::string_view name, Element element) {
  if (format_ == Format::json) {
    literal(name, {});
  }
  std::move(element).write(name, format_ == Format::json ? fields_ : children_);
  return *this;
}

Element& Element::list(ElementList elements) {
  if (format_ == Format::json) {
    literal(elements.name_, "[");
    append_part(fields_, std::move(elements.members_));
    fields_ += ']';
  } else {
    append_part(children_, std::move(elements.members_));
  }
  return *this;
}

void Element::write(std::string_view name, std::string& out) const& {
  write_element(format_, name, fields_, children_, out);
}

void Element::write(std::string_view name, std::string& out) && {
  write_element(format_, name, std::move(fields_), std::move(children_), out);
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
    append_all(members_, "\"", text, "\"");
  } else {
    members_ += json_text(text);
  }
  return *this;
}

}  // namespace hearth::subsonic
