#pragma once
// The tracks of a disc image, which is one audio file that holds several songs.

#include "messages/base/ids.hpp"
#include "messages/home/item_details.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace hearth::home {

inline constexpr std::size_t cue_tracks_max = 255;
inline constexpr std::uint32_t cue_frames_per_s = 75;

/// It lasts until the next track begins, or the image ends.
struct CueTrack {
  std::uint32_t number = 0;
  std::uint32_t first_frame = 0;
  std::string title = {};
  std::string artist = {};
  TextTags tags = {};
  friend bool operator==(const CueTrack&, const CueTrack&) = default;
};

/// What a cue sheet says about one file. Zero or empty means unknown.
struct CueSheet {
  std::string album = {};
  std::string artist = {};
  std::string genre = {};
  std::uint32_t year = 0;
  std::uint32_t disc = 0;
  TextTags tags = {};
  std::vector<CueTrack> tracks = {};  ///< Numbers and frames ascend.
  friend bool operator==(const CueSheet&, const CueSheet&) = default;
};

/// The part of a disc image that is one track. Samples count at the track's own rate.
struct CueCut {
  ItemId image = {};  ///< Zero: the item is a file of its own.
  std::uint64_t first_sample = 0;
  std::uint64_t sample_count = 0;
  bool seeks_exactly = false;  ///< Decoding gives the same samples wherever it starts.
  friend bool operator==(const CueCut&, const CueCut&) = default;
};

}  // namespace hearth::home
