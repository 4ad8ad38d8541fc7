#pragma once

#include "actors/library/entries/slot_index.hpp"

#include <cstdint>
#include <cstring>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// Names a text in a `TextPool`. Equal texts have equal ids while they are held.
enum class TextId : std::uint32_t { empty = 0 };

/// TextIds reads a list of ids that is packed into a string, so that a `TextPool` can store it.
struct TextIds {
  std::string_view bytes;

  static void append(std::string& list, TextId id) {
    list.append(reinterpret_cast<const char*>(&id), sizeof id);
  }
  [[nodiscard]] std::size_t size() const { return bytes.size() / sizeof(TextId); }
  TextId operator[](std::size_t at) const {
    TextId id = {};
    std::memcpy(&id, bytes.data() + (at * sizeof id), sizeof id);
    return id;
  }
};

/// TextPool stores each distinct text once. Every `hold` is paired with one `release`, and the
/// last release frees the text and its id.
class TextPool {
 public:
  TextPool();

  /// Adds a reference to `text` and returns its id. A correct `guess` of the id avoids a lookup.
  [[nodiscard]] TextId hold(std::string_view text, TextId guess = TextId::empty);
  void release(TextId id);

  [[nodiscard]] const std::string& operator[](TextId id) const {
    return texts_[static_cast<Slot>(id)].text;
  }
  [[nodiscard]] std::uint32_t hash_of(TextId id) const {
    return index_.hash_of(static_cast<Slot>(id));
  }

 private:
  friend struct ImageMembers;

  struct Held {
    std::string text;
    std::uint32_t holders = 0;
  };

  std::deque<Held> texts_;
  std::vector<Slot> free_;
  SlotIndex index_;
};

}  // namespace hearth::home
