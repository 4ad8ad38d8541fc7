#pragma once
// The protocol's music folders. They are the media folders of a home that has several, or the
// folders that were shared with the caller. Otherwise the whole library is the only one.

#include "nodes/home/subsonic/call.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::subsonic {

struct MusicFolder {
  /// The protocol wants an integer. It is derived from `folder`, so it never changes.
  std::uint32_t number = 1;
  std::string name = "Library";
  ItemId folder = {};  ///< Zero: the whole library.
};

/// There is always at least one.
Task<std::vector<MusicFolder>> list_music_folders(Call& call);

/// Finds the folders with these numbers, or fails with "not found". No number, -1, 0 and 1 always
/// stand for the whole library, which gives an empty list.
Task<std::vector<MusicFolder>> find_music_folders(Call& call,
                                                  const std::vector<std::string_view>& numbers);

}  // namespace hearth::subsonic
