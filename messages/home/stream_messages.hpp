#pragma once
// The first message of each direction of a stream.

#include "messages/base/ids.hpp"
#include "messages/envelope/message_kind.hpp"
#include "messages/home/rendition.hpp"

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

namespace hearth::limits {

inline constexpr auto stream_heartbeat = std::chrono::milliseconds(500);
inline constexpr auto stream_silence_max = std::chrono::milliseconds(1500);

}  // namespace hearth::limits

namespace hearth::home {

enum class StreamPart : std::uint8_t { media = 0, art = 1 };

/// The first message of the client's direction of a stream.
struct StreamRequest {
  static constexpr MessageKind kind{310};
  ItemId item;
  StreamPart part = StreamPart::media;
  ItemVersion version;  ///< Zero: whichever there is. Else another one fails, `item_changed`.
  std::uint64_t offset = 0;
  std::uint64_t end = 0;     ///< First byte not wanted; 0: to the end of the file.
  std::uint64_t credit = 0;  ///< Plain bytes that the home may send before the next grant.
  /// `offset` and `end` count the bytes of the rendition.
  Rendition rendition = {};
  std::vector<ItemId> within = {};  ///< As in `BrowseItems`.
  bool offers_gcm = false;          ///< The home may answer in AES-256-GCM.
  friend bool operator==(const StreamRequest&, const StreamRequest&) = default;
};

/// The first message of the home's direction: how the request was taken.
struct StreamHeader {
  static constexpr MessageKind kind{311};
  std::uint16_t error = 0;  ///< An `ErrorCode`, 0 when bytes follow.
  ItemVersion version;
  std::uint64_t size = 0;  ///< Of the whole file.
  std::uint64_t offset = 0;
  std::string mime;
  friend bool operator==(const StreamHeader&, const StreamHeader&) = default;
};

}  // namespace hearth::home
