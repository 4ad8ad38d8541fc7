#include "actors/home/playlist_links.hpp"

#include "actors/access/grant_rules.hpp"
#include "messages/home/library_question.hpp"

#include <vector>

namespace hearth::home {

namespace {

std::vector<ItemId> items_of_live_links(const AccessMachine& access, WallTime now) {
  std::vector<ItemId> items;
  for (const auto& link : access.links()) {
    if (!has_expired(link, now)) {
      items.push_back(link.item);
    }
  }
  return items;
}

}  // namespace

Result<LibraryAnswer> PlaylistLinks::change(const LibraryQuestion& question,
                                            const LibraryCaller& asker,
                                            const LibraryEffects& effects) const {
  const auto& wanted = std::get<PersonalChange>(question);
  if (wanted.spares_links &&
      wanted.is<CreatePlaylist, EditPlaylist, ReplaceEntries, AppendEntries, DeletePlaylist>()) {
    if (library.reaches_links(wanted, items_of_live_links(access, context.time),
                              asker.family_scopes)) {
      return Error{ErrorCode::not_allowed,
                   "a link gives this playlist away, so only Hearth's own app can change it"};
    }
    if (wanted.is<AppendEntries>() && wanted.entries().empty()) {
      return library.answer(ShowItem{wanted.target()}, asker, effects);
    }
  }
  if (!asker.account.is_zero() || !wanted.is<AppendEntries, ReplaceEntries>()) {
    return library.answer(question, asker, effects);
  }
  const auto before = library.entries_of(wanted.target());
  auto answer = library.answer(question, asker, effects);
  auto editing = context;
  editing.updated = [&](const Grant& link, bool /*is_approved*/) {
    return answer && link.item == wanted.target() ? library.edited(link, before) : link;
  };
  access.note_contents(editing, effects.appends);
  return answer;
}

}  // namespace hearth::home
