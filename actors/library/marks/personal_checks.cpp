#include "actors/library/marks/personal_checks.hpp"

#include "actors/library/marks/smart_rules.hpp"
#include "messages/base/text.hpp"

#include <algorithm>

namespace hearth::home {

Result<void> check_rating(std::uint32_t stars) {
  if (stars > rating_max) {
    return Error{ErrorCode::value_invalid, "a rating is 1 to 5 stars, or 0 for none"};
  }
  return {};
}

Result<void> check_languages(const Languages& languages) {
  if (std::max(languages.sound.size(), languages.subtitles.size()) > language_bytes_max) {
    return Error{ErrorCode::value_invalid,
                 "a language has at most 35 bytes: give a code such as en, deu or pt-BR"};
  }
  return {};
}

Result<void> check_edit(const PlaylistEdit& edit) {
  if (edit.comment &&
      (edit.comment->size() > playlist_comment_bytes_max || !is_utf8(*edit.comment))) {
    return Error{ErrorCode::value_invalid, "a comment is at most 4096 bytes of UTF-8: shorten it"};
  }
  if (edit.rules && edit.rules->size() > playlist_rules_bytes_max) {
    return Error{ErrorCode::value_invalid,
                 "the rules take more than 16 KiB: put them into a media folder as an .nsp file"};
  }
  HEARTH_TRY(edit.rules ? parse_smart_rules(*edit.rules) : SmartRules{});
  return {};
}

}  // namespace hearth::home
