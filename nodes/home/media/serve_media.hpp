#pragma once

#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/http/exchange.hpp"
#include "nodes/home/media/media_source.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace hearth::media {

struct ServeOptions {
  /// Added to every answer that is no error. They replace fields of the same name.
  http::Fields fields = {};
  /// Sends a body of unknown length up to the end of the connection, also to an HTTP/1.1 client.
  bool avoids_chunks = false;
  /// The item, if the caller has just looked it up. This saves a round trip to the home.
  std::optional<home::Item> item = {};
  /// Called once, when the answer is complete, has failed or was aborted, or the client has gone.
  std::function<void()> on_done = {};
  /// The byte at which a converted film continues, after a transfer of it was cut.
  std::uint64_t continues_at = 0;
  /// The `film_stamp` in the URL of an HLS segment. Empty: any file will do.
  std::string film_stamp = {};
};

/// ServedMedia is a handle on an answer in progress. Dropping it has no effect.
class ServedMedia {
 public:
  ServedMedia() = default;
  ServedMedia(const ServedMedia&) = delete;
  ServedMedia& operator=(const ServedMedia&) = delete;
  virtual ~ServedMedia() = default;

  /// Ends the stream and closes the client's connection, unless the answer is already complete.
  virtual void abort() = 0;
};

/// Answers a GET or HEAD with the bytes of `fetch`, whose version, offset and end are ignored.
/// Content of known size is served with ranges, an ETag and conditions. So is converted music,
/// if the home can tell its size. Another transcode has none of these, and HEAD does not start it.
/// Errors become problem documents.
///
/// Call it on the loop's thread. `loop` and `source` must live until the answer is done.
std::weak_ptr<ServedMedia> serve_media(http::EventLoop& loop, MediaSource& source, Fetch fetch,
                                       http::ExchangePtr exchange, ServeOptions options = {});

}  // namespace hearth::media
