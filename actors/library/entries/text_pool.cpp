#include "actors/library/entries/text_pool.hpp"

#include <functional>

namespace hearth::home {

TextPool::TextPool() : texts_(1) {
  index_.insert(0, 0);
}

TextId TextPool::hold(std::string_view text, TextId guess) {
  if (text.empty()) {
    return TextId::empty;
  }
  auto slot = static_cast<Slot>(guess);
  if (texts_[slot].text != text) {
    const auto hash = std::hash<std::string_view>{}(text);
    slot = index_.find(hash, [&](Slot each) { return texts_[each].text == text; });
    if (slot == no_slot) {
      slot = take_slot(texts_, free_);
      texts_[slot].text = text;
      index_.insert(hash, slot);
    }
  }
  ++texts_[slot].holders;
  return TextId{slot};
}

void TextPool::release(TextId id) {
  const auto slot = static_cast<Slot>(id);
  if (id != TextId::empty && --texts_[slot].holders == 0) {
    index_.erase(slot);
    std::string().swap(texts_[slot].text);
    free_.push_back(slot);
  }
}

}  // namespace hearth::home
