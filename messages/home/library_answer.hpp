#pragma once
// What those need who pass questions to a library and its answers back. They do not see the
// commands, so a new one does not have them compiled again.

#include "messages/base/result.hpp"
#include "messages/base/shared_value.hpp"
#include "messages/envelope/header.hpp"
#include "messages/home/access_messages.hpp"
#include "messages/home/home_messages.hpp"

#include <cstdint>
#include <variant>

namespace hearth::home {

struct AccessQuestion;
struct BrowseItems;
struct LibraryQuestion;
struct PersonalChange;
struct SearchItems;
struct StreamRequest;

using SharedQuestion = SharedValue<LibraryQuestion>;
using LibraryAnswer = std::variant<ItemsPage, ScanShown, FolderFound, AccessShown>;

/// These make a copy for code that does not see the definition of a question.
[[nodiscard]] SharedQuestion share(const FindFolder& question);
[[nodiscard]] SharedQuestion share(const LibraryQuestion& question);
/// That of the message in which the question travels.
[[nodiscard]] MessageKind message_kind_of(const LibraryQuestion& question);

/// The answer to a question that would change something while the home's disk is full.
[[nodiscard]] Error no_room_for_changes();

[[nodiscard]] Envelope pack_question(const Header& header, const LibraryQuestion& question);
/// Errors: `message_malformed`, and those of `from_wire`.
[[nodiscard]] Result<LibraryQuestion> unpack_question(MessageKind kind, const Envelope& envelope);

/// Whether `pack_question` would drop a field, so that the home would answer a different question.
[[nodiscard]] bool has_field_that_does_not_travel(const LibraryQuestion& question);

}  // namespace hearth::home
