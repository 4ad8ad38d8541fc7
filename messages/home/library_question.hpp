#pragma once

#include "messages/base/result.hpp"
#include "messages/envelope/envelope.hpp"
#include "messages/envelope/header.hpp"
#include "messages/home/access_commands.hpp"
#include "messages/home/home_messages.hpp"
#include "messages/home/personal_commands.hpp"

#include <variant>

namespace hearth::home {

/// Everything that a library can be asked, over a session or inside the home's process.
using LibraryQuestion = std::variant<BrowseItems, SearchItems, ShowItem, StartRescan, ShowScan,
                                     FindFolder, PersonalChange, AccessQuestion>;
using LibraryAnswer = std::variant<ItemsPage, ScanShown, FolderFound, AccessShown>;

/// The answer to a question that would change something while the home's disk is full.
[[nodiscard]] Error no_room_for_changes();

[[nodiscard]] Envelope pack_question(const Header& header, const LibraryQuestion& question);
/// Errors: `message_malformed`, and those of `from_wire`.
[[nodiscard]] Result<LibraryQuestion> unpack_question(MessageKind kind, const Envelope& envelope);

/// The `link::feature_*` that a home must announce to understand the question, or zero. Another
/// home would skip the fields that it does not know, and answer a different question.
[[nodiscard]] std::uint64_t feature_needed(const LibraryQuestion& question);
/// Whether the request needs `link::feature_views`.
[[nodiscard]] bool needs_views(const StreamRequest& request);
/// Whether it needs `link::feature_films`, which came with further renditions.
[[nodiscard]] bool needs_films(const StreamRequest& request);

}  // namespace hearth::home
