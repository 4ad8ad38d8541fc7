#pragma once

#include "messages/base/result.hpp"
#include "messages/envelope/envelope.hpp"
#include "messages/home/access_messages.hpp"
#include "messages/home/home_messages.hpp"
#include "messages/home/personal_messages.hpp"

#include <variant>

namespace hearth::home {

/// Everything that a library can be asked, over a session or inside the home's process.
using LibraryQuestion = std::variant<BrowseItems, SearchItems, ShowItem, StartRescan, ShowScan,
                                     FindFolder, ChangePersonal, ManageAccess>;
using LibraryAnswer = std::variant<ItemsPage, ScanShown, FolderFound, AccessShown>;

/// The answer to a question that would change something while the home's disk is full.
[[nodiscard]] Error no_room_for_changes();

/// Errors: `message_malformed`.
[[nodiscard]] Result<LibraryQuestion> unpack_question(MessageKind kind, const Envelope& envelope);

/// Whether only a home that announces `link::feature_views` understands it. Another home would skip
/// the fields that it does not know, and answer a different question.
[[nodiscard]] bool needs_views(const LibraryQuestion& question);
[[nodiscard]] bool needs_views(const StreamRequest& request);
/// Likewise for `link::feature_playlists`.
[[nodiscard]] bool needs_playlists(const LibraryQuestion& question);
/// Likewise for `link::feature_heirs`.
[[nodiscard]] bool needs_heirs(const LibraryQuestion& question);
/// Likewise for `link::feature_persons`.
[[nodiscard]] bool needs_persons(const LibraryQuestion& question);
/// Likewise for `link::feature_films`: series, ratings, mixes, and the renditions that came with
/// them.
[[nodiscard]] bool needs_films(const LibraryQuestion& question);
[[nodiscard]] bool needs_films(const StreamRequest& request);

}  // namespace hearth::home
