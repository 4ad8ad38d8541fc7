#pragma once
// Functions that decide whose personal data a request to the library concerns.

#include "actors/access/access_machine.hpp"
#include "actors/library/entries/library_caller.hpp"
#include "messages/home/library_answer.hpp"

namespace hearth::home {

/// Returns a lookup of family names, which is empty for a guest. `access` must outlive it.
[[nodiscard]] FamilyNames family_of(const AccessCaller& caller, const AccessMachine& access);

/// Returns the caller, or the person on whose behalf the owner imports data. Errors: `not_allowed`,
/// `not_found`.
[[nodiscard]] Result<AccessCaller> served_by(const LibraryQuestion& question, AccessCaller caller,
                                             const AccessMachine& access);

[[nodiscard]] LibraryScope common_scope(const LibraryScope& one, const LibraryScope& other);

}  // namespace hearth::home
