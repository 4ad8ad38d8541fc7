#pragma once
// Subsonic documents have one shape in XML and JSON: an attribute is a field, repeated elements are
// an array, and character data is the field "value".

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace hearth::subsonic {

enum class Format : std::uint8_t {
  xml,
  json,
  /// For DSub, which takes an element "artist" at any depth for a hit or a favourite.
  xml_without_contributors,
};

class ElementList;

/// Element is one node of a document. Each part is serialised when it is added, so a long list is
/// written page by page and no tree is kept. Names are trusted. Values may be any bytes: what the
/// format cannot carry is replaced.
class Element {
 public:
  explicit Element(Format format) : format_(format) {}

  Element& text(std::string_view name, std::string_view value);
  Element& number(std::string_view name, std::uint64_t value);
  /// Leaves out a value that is not finite.
  Element& decimal(std::string_view name, double value);
  Element& flag(std::string_view name, bool value);
  Element& time(std::string_view name, std::int64_t unix_ms);

  // These leave out a value that is empty or zero.
  Element& optional_text(std::string_view name, std::string_view value);
  Element& optional_number(std::string_view name, std::uint64_t value);
  Element& optional_time(std::string_view name, std::int64_t unix_ms);

  /// A field that XML has as a child element, unless it is empty.
  Element& text_element(std::string_view name, std::string_view value);
  Element& content(std::string_view value);
  Element& child(std::string_view name, Element element);
  Element& list(ElementList elements);

  /// Appends the element. JSON has no use for the name.
  void write(std::string_view name, std::string& out) const&;
  void write(std::string_view name, std::string& out) &&;

 private:
  /// `value` is escaped. JSON puts `quote` around it, and XML always has quotes.
  void add_field(std::string_view name, std::string_view quote, std::string_view value);
  Element& literal(std::string_view name, std::string_view value);

  Format format_;
  std::string fields_;
  std::string children_;  ///< Only in XML.
};

/// ElementList holds elements of one name. `name` must outlive it.
class ElementList {
 public:
  ElementList(Format format, std::string_view name) : format_(format), name_(name) {}

  ElementList& add(const Element& element);
  ElementList& add(std::uint64_t number);
  ElementList& add(std::string_view text);

  [[nodiscard]] std::size_t size() const { return size_; }

 private:
  friend class Element;
  void begin_member();

  Format format_;
  std::string_view name_;
  std::string members_;
  std::size_t size_ = 0;
};

}  // namespace hearth::subsonic
