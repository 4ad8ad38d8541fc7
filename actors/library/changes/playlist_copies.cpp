#include "actors/library/changes/playlist_copies.hpp"

#include "actors/library/entries/item_id.hpp"
#include "actors/library/lists/followed_files.hpp"
#include "actors/library/lists/playlist_lists.hpp"
#include "actors/library/marks/personal_data.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/home/personal_commands.hpp"

namespace hearth::home {

namespace {

/// Returns the case-folded file name in a Navidrome playlist's comment, which survives a rename.
std::string file_in_comment(std::string_view comment) {
  constexpr std::string_view start = "Auto-imported from '";
  if (!comment.starts_with(start) || !comment.substr(start.size()).ends_with('\'')) {
    return {};
  }
  return caseless(comment.substr(start.size(), comment.size() - start.size() - 1));
}

/// Whether `copy` lists the same existing files as the playlist file, and is no longer than it.
bool has_entries_of(const LibraryItems& items, Slot file, const Playlist& copy) {
  return !copy.items.empty() &&
         entries_of_file(items, file, false) == items.files_among(copy.items) &&
         entries_of_file(items, file, true).size() >= copy.items.size();
}

}  // namespace

ChangeId copy_change_id(const AccountId& account, const Playlist& playlist, PlaylistOrigin origin) {
  const auto facts = "copy " + std::to_string(static_cast<unsigned>(origin)) + ' ' +
                     std::to_string(playlist.created_at_ms) + ' ' + playlist.name;
  return ChangeId{item_id_of(to_text(account), facts).bytes};
}

PlaylistOrigin origin_of(const LibraryView& view, const Playlist& playlist) {
  if (playlist.changed_at_ms != 0 || view.personal().marks().contains(playlist.id)) {
    return PlaylistOrigin::own;
  }
  for (const auto origin : {PlaylistOrigin::elsewhere, PlaylistOrigin::read_only}) {
    if (playlist.id ==
        subject_of({CreatePlaylist{}, copy_change_id(view.account(), playlist, origin)})) {
      return origin;
    }
  }
  return PlaylistOrigin::own;
}

PlaylistOriginals::PlaylistOriginals(const LibraryItems& items) : items_(items) {
  for (const auto ref : listed_playlist_files(items)) {
    const auto& file = items.store().at(ref.slot());
    by_name_.emplace(caseless(file.title()), ref);
    by_name_.emplace(caseless(display_name(file.name())), ref);
  }
}

std::optional<Ref> PlaylistOriginals::find(const Playlist& copy, PlaylistOrigin origin) const {
  if (origin == PlaylistOrigin::own) {
    return std::nullopt;
  }
  const bool is_read_only = origin == PlaylistOrigin::read_only;
  if (const auto named = by_name_.find(file_in_comment(copy.comment));
      is_read_only && named != by_name_.end()) {
    return named->second;
  }
  for (auto [at, end] = by_name_.equal_range(caseless(copy.name)); at != end; ++at) {
    const auto file = at->second.slot();
    if (is_smart_file(items_.store(), items_.store().at(file))
            ? is_read_only
            : has_entries_of(items_, file, copy)) {
      return at->second;
    }
  }
  return std::nullopt;
}

}  // namespace hearth::home
