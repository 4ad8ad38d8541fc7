#pragma once

#include "actors/access/access_machine.hpp"
#include "actors/library/library_machine.hpp"

namespace hearth::home {

/// PlaylistLinks applies the rules between playlists and the share links that expose them. It lives
/// for one request.
struct PlaylistLinks {
  LibraryMachine& library;
  AccessMachine& access;
  AccessContext context;

  /// Has the library answer `question`, which holds a `PersonalChange`. Items that the owner adds
  /// to a playlist are deliberate, so they are approved for its links in the same step. Errors:
  /// those of the library, and `not_allowed` as `PersonalChange::spares_links` says.
  [[nodiscard]] Result<LibraryAnswer> change(const LibraryQuestion& question,
                                             const LibraryCaller& asker,
                                             const LibraryEffects& effects) const;
};

}  // namespace hearth::home
