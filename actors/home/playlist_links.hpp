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

  /// Has the library apply the `PersonalChange` in `question`. Items that the owner adds to a
  /// playlist are approved for its share links in the same step. Errors: those of the library, and
  /// `not_allowed` if the change sets `spares_links` and a share link exposes the playlist.
  [[nodiscard]] Result<LibraryAnswer> change(const LibraryQuestion& question,
                                             const LibraryCaller& asker,
                                             const LibraryEffects& effects) const;
};

}  // namespace hearth::home
