#pragma once
// Covers, thumbnails and subtitles that travel on the session of a client and a home.
// Source: docs/dev/formats/small_objects.md.

#include "messages/home/stream_messages.hpp"

#include <cstddef>
#include <cstdint>

namespace hearth::home {

inline constexpr std::size_t object_bytes_max = std::size_t{256} << 10U;

/// FetchObject asks for a whole object, if it has at most `request.credit` bytes.
/// Answer: `ObjectFetched`. Refused: `not_allowed`, `overloaded`, `timed_out`.
struct FetchObject {
  static constexpr MessageKind kind{324};
  StreamRequest request;
  friend bool operator==(const FetchObject&, const FetchObject&) = default;
};

struct ObjectFetched {
  static constexpr MessageKind kind{325};
  StreamHeader header;          ///< As a stream would begin, its error included.
  Bytes bytes = {};             ///< All of the object, or nothing if it is larger than the credit.
  std::uint32_t making_ms = 0;  ///< The part of the wait that was not spent on the network.
  friend bool operator==(const ObjectFetched&, const ObjectFetched&) = default;
};

/// Whether `request` may travel on the session. Media files, transcodes and ranges may not.
[[nodiscard]] inline bool is_for_session(const StreamRequest& request) {
  const auto format = request.rendition.format;
  const bool is_extra = format == RenditionFormat::jpeg || format == RenditionFormat::webvtt ||
                        format == RenditionFormat::srt || format == RenditionFormat::key_frames ||
                        (format == RenditionFormat::original && request.part == StreamPart::art);
  return is_extra && request.offset == 0 && request.end == 0;
}

}  // namespace hearth::home
