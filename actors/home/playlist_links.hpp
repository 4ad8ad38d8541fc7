#pragma once

#include "actors/access/access_machine.hpp"
#include "actors/library/library_machine.hpp"

namespace hearth::home {

/// PlaylistLinks applies a change to a playlist and keeps the playlist's share links in step with
/// it. It lives for one request.
struct PlaylistLinks {
  LibraryMachine& library;
  AccessMachine& access;
  AccessContext context;

  /// Has the library apply the `PersonalChange` in `question`. Items that the owner adds to a
  /// playlist become visible through its share links at once. Errors: the library's, and
  /// `not_allowed` if the change must not affect share links (`spares_links`) but would.
  [[nodiscard]] Result<LibraryAnswer> change(const LibraryQuestion& question,
                                             const LibraryCaller& asker,
                                             const LibraryEffects& effects) const;
};

}  // namespace hearth::home
