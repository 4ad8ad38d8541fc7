#pragma once

#include "actors/access/hidden_place.hpp"
#include "actors/library/library_machine.hpp"

#include <vector>

namespace hearth::home {

/// PlaceGuard keeps from one guest where photos and clips were taken. Every answer and stream of a
/// link or a share passes through it, whichever interface asks. It lives for one request.
struct PlaceGuard {
  const CatalogueStore& store;
  Withheld rule = Withheld::nothing;
  LibraryScope originals = {};  ///< The folders that the guest gets whole in spite of `rule`.

  /// Returns an answer as the guest may have it.
  [[nodiscard]] Result<LibraryAnswer> describe(Result<LibraryAnswer> answer) const;
  /// Keeps a search for a town or a person from finding the photos whose keywords have that name.
  [[nodiscard]] ConcealsMatch conceals() const;
  /// Returns the stream, or the refusal `not_allowed` if its bytes could tell a place.
  [[nodiscard]] FoundStream admit(const StreamRequest& request, FoundStream found) const;
};

/// Whether one of `files` is a photo or a clip. `with_covers` also counts a photo that is a cover.
[[nodiscard]] bool has_recordings(const std::vector<Slot>& files, const CatalogueStore& store,
                                  bool with_covers);
/// Gives a link of release 0.9 its rule. It keeps its originals if it has a photo or a clip
/// already, and otherwise hides the place of later ones.
[[nodiscard]] Grant with_place_rule(Grant link, const LibraryMachine& library);

}  // namespace hearth::home
