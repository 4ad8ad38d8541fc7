#pragma once

#include "messages/home/item.hpp"
#include "messages/home/rendition.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace hearth::transcode {

/// The part of a file's sound that is converted. Samples count at the rate of the output.
struct SampleSpan {
  std::uint64_t first = 0;
  std::uint64_t count = home::size_unknown;  ///< At most.
  std::uint64_t padded_count = 0;            ///< Silence follows until there are so many.
  bool is_counted = false;                   ///< The output is just one byte for each sample.
  friend bool operator==(const SampleSpan&, const SampleSpan&) = default;
};

/// As `ffmpeg_arguments`, for the formats of `media::is_music`. The output is the raw stream that
/// `MusicLayout` packs. Only a copied stream is cut by the times of `rendition`, and not by `span`.
[[nodiscard]] std::vector<std::string> music_arguments(const home::Item& item,
                                                       const home::Rendition& rendition,
                                                       const SampleSpan& span);

}  // namespace hearth::transcode
