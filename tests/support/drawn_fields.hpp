#pragma once

#include "messages/base/ids.hpp"

#include <cstdint>
#include <random>
#include <string>
#include <vector>

namespace hearth::testing {

/// DrawnFields draws values from small ranges, so that empty and equal ones come up often.
class DrawnFields {
 public:
  explicit DrawnFields(unsigned seed) : random_(seed) {}

  std::uint32_t below(std::uint32_t end) { return static_cast<std::uint32_t>(random_() % end); }
  bool flag() { return below(2) != 0; }
  std::string text() {
    std::string drawn(below(3), 'a');
    for (auto& letter : drawn) {
      letter = static_cast<char>('a' + below(9));
    }
    return drawn;
  }
  /// Never zero.
  ItemId id() { return {{static_cast<std::uint8_t>(1 + below(200))}}; }
  ItemId id_or_zero() { return flag() ? id() : ItemId{}; }
  std::vector<ItemId> ids() {
    const auto count = below(3);
    return std::vector(count, id());
  }

 private:
  std::mt19937 random_;
};

}  // namespace hearth::testing
