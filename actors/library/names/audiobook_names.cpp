#include "actors/library/names/audiobook_names.hpp"

#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <array>

namespace hearth::home {

namespace {

/// The words are spelled as `fold_letters` returns them: in lower case and without accents.
constexpr auto audiobook_words = std::to_array<std::string_view>(
    {"audiobook", "audio book", "audio-book", "audio_book", "audio drama", "horbuch", "hoerbuch",
     "hoerbuech", "horspiel", "livre audio", "livres audio", "audiolibr", "luisterboek", "ljudbok",
     "ljudbock"});

}  // namespace

bool names_audiobooks(std::string_view text) {
  const auto folded = fold_letters(text);
  return std::ranges::any_of(audiobook_words, [&folded](std::string_view word) {
    return folded.find(word) != std::string::npos;
  });
}

bool is_audiobook_path(std::string_view path) {
  constexpr std::size_t plural_bytes_max = 2;
  const auto folded = fold_letters(path.substr(0, path.rfind('/') + 1));
  // "My Audiobooks" is a folder of audiobooks, but the mixed "Music and Audiobooks" is not.
  const auto names_a_folder = [&folded](std::string_view word) {
    if (folded.find(word) == std::string::npos) {  // `find` fails much faster than `rfind`.
      return false;
    }
    const auto at = folded.rfind(word);
    const auto start = folded.rfind('/', at) + 1;
    const auto end = folded.find('/', at);
    return end <= at + word.size() + plural_bytes_max && folded.find("musi", start) >= end;
  };
  return ascii_lower(path.substr(name_stem(path).size())) == ".m4b" ||
         std::ranges::any_of(audiobook_words, names_a_folder);
}

}  // namespace hearth::home
