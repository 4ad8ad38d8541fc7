#pragma once

#include "actors/library/entries/stream_source.hpp"
#include "messages/base/result.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>

namespace hearth::home {

/// StreamContent is the bytes of one stream: a file, a picture or subtitle in memory, or the output
/// of a transcode. No call blocks, and neither does the destructor.
class StreamContent {
 public:
  /// Called once on any thread, possibly from inside `read`.
  using OnRead = std::function<void(Result<Bytes>)>;

  StreamContent() = default;
  StreamContent(const StreamContent&) = delete;
  StreamContent& operator=(const StreamContent&) = delete;
  virtual ~StreamContent() = default;

  /// Reads exactly `bytes` from `offset` on, which must exist. A conversion is read in order and
  /// may give fewer. Content of `size_unknown` gives none once it is complete. One read at a time.
  virtual void read(std::uint64_t offset, std::size_t bytes, OnRead done) = 0;
  /// What `read` would give, if that is at hand without waiting. This spares two thread switches,
  /// and leaves the bytes in this processor's cache.
  [[nodiscard]] virtual std::optional<Bytes> read_cached(std::uint64_t /*offset*/,
                                                         std::size_t /*bytes*/) {
    return std::nullopt;
  }
};

/// The longer side of a photo's tile in the app, in pixels.
inline constexpr std::uint32_t tile_side = 320;

struct OpenedContent {
  StreamHeader header;
  std::shared_ptr<StreamContent> content;  ///< May be null if no bytes were asked for.
};

/// A request for content, as the home machine has located it.
struct ContentOrder {
  StreamRequest request;
  StreamHeader header;
  StreamSource source;
  /// The device that fetches through a relay, and may resume after a break. Zero: the home itself.
  NodeId client;
  /// Called at most once on any thread, possibly after the order was dropped: use a `Mailbox`.
  std::function<void(Result<OpenedContent>)> done;
  mutable std::shared_ptr<void> job = {};  ///< Work in progress that is to end with the order.
  /// It only fills the cache, and fails if that has its tile or has no room to spare.
  bool is_unasked = false;
};

/// Whoever works on an order holds it weakly, and gives up when its owner has dropped it.
using PendingOrder = std::weak_ptr<const ContentOrder>;

}  // namespace hearth::home
