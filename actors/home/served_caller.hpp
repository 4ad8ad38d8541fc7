#pragma once

#include "actors/access/access_machine.hpp"
#include "actors/library/entries/library_caller.hpp"
#include "actors/library/entries/stream_source.hpp"
#include "messages/home/library_answer.hpp"

namespace hearth::home {

/// Returns a function that maps an account id to the family member's name ("" for the owner). It is
/// null for a caller outside the household. `access` must outlive it.
[[nodiscard]] FamilyNames family_of(const AccessCaller& caller, const AccessMachine& access);

/// Returns whose personal data `question` concerns: `caller`, or the family member for whom the
/// owner imports it. Errors: `not_allowed` (only the owner may), `not_found` (no such member).
[[nodiscard]] Result<AccessCaller> served_by(const LibraryQuestion& question, AccessCaller caller,
                                             const AccessMachine& access);

/// Whether `question` is about access, of which a directory may have news. The list of persons is
/// not: DLNA asks for it as long as a TV is on, which must not keep the home from going dormant.
[[nodiscard]] bool manages_access(const LibraryQuestion& question);

/// Whether a caller who is not the owner, such as a guest, may send `question` to the library.
[[nodiscard]] bool is_for_guests(const LibraryQuestion& question);

/// Describes `caller`, who streams `source` within `scope`. `device` is the name of their
/// credential, or else of their device.
[[nodiscard]] StreamViewer viewer_of(const AccessCaller& caller, std::string device,
                                     const LibraryScope& scope, const StreamSource& source);

[[nodiscard]] LibraryScope common_scope(const LibraryScope& one, const LibraryScope& other);

/// A request is scoped to a share link by giving the link's id as the only entry of its `within`
/// filter. Returns that entry, which may also be a folder's id, or zero unless there is just one.
[[nodiscard]] GrantId sole_id(const std::vector<ItemId>& within);
[[nodiscard]] GrantId sole_id(const LibraryQuestion& question);

}  // namespace hearth::home
