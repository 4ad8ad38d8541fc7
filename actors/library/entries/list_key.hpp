#pragma once

#include "messages/home/item.hpp"
#include "messages/home/list_options.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace hearth::home {

/// ListKey builds a sort key: comparing two keys bytewise compares the values in the order in which
/// they were added. Each value's encoding is prefix-free, so it never runs into the next value.
class ListKey {
 public:
  /// Adds a text that sorts by ICU's root collation, ignoring case, and with numbers by value. At
  /// most its first 256 bytes count.
  ListKey& text(std::string_view value);
  /// Adds a file name, which sorts as with `text`. The extension only breaks ties.
  ListKey& file_name(std::string_view name);
  ListKey& number(std::uint64_t value);
  ListKey& time(std::int64_t value);
  /// Adds a number that sorts ascending, except that zero, which means unknown, comes last.
  ListKey& ordinal(std::uint32_t value) { return number(value - 1U); }
  ListKey& field(const Item& item, const SortKey& sort);
  /// Reverses the order of all values so far.
  ListKey& descending();

  [[nodiscard]] std::string then(std::string_view rest) { return std::move(bytes_.append(rest)); }
  [[nodiscard]] std::string then(const ItemId& id) {
    return then(std::string_view(reinterpret_cast<const char*>(id.bytes.data()), ItemId::size));
  }

 private:
  std::string bytes_;
};

}  // namespace hearth::home
