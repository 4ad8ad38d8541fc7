#pragma once
// Whose personal data a question to the library concerns.

#include "actors/access/access_machine.hpp"
#include "actors/library/entries/library_caller.hpp"
#include "messages/home/library_answer.hpp"

namespace hearth::home {

/// Returns nothing for a guest, who is of no family here. `access` outlives the result.
[[nodiscard]] FamilyNames family_of(const AccessCaller& caller, const AccessMachine& access);

/// Returns the caller, or the person for whom the owner imports.
/// Errors: `not_allowed`, `not_found`.
[[nodiscard]] Result<AccessCaller> served_by(const LibraryQuestion& question, AccessCaller caller,
                                             const AccessMachine& access);

/// What is in both scopes.
[[nodiscard]] LibraryScope common_scope(const LibraryScope& one, const LibraryScope& other);

}  // namespace hearth::home
