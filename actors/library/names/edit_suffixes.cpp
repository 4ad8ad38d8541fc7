#include "actors/library/names/edit_suffixes.hpp"

#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <string>

namespace hearth::home {

std::string_view without_edit_suffix(std::string_view stem) {
  // They are folded, because macOS stores an accent apart from its letter.
  static const auto suffixes = split_at_any(
      fold_letters("-edited,_edited,-edit,-effects,-smile,-mix,-bearbeitet,-bewerkt,-modificato,"
                   "-modifié,-ha editado,-editado,-editada,-editat,-edytowane,-redigerad,"
                   "-düzenlendi,-編集済み,-편집됨,-已编辑,-已編輯"),
      ",");
  if (constexpr std::string_view apple = " (edited)"; stem.ends_with(apple)) {
    return stem.substr(0, stem.size() - apple.size());
  }
  const auto cut = stem.find_last_of("-_");
  if (cut == std::string_view::npos || (stem.back() >= '0' && stem.back() <= '9')) {
    return stem;
  }
  return std::ranges::count(suffixes, fold_letters(stem.substr(cut))) != 0 ? stem.substr(0, cut)
                                                                           : stem;
}

}  // namespace hearth::home
