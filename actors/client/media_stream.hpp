#pragma once

#include "messages/base/error.hpp"
#include "messages/base/types.hpp"
#include "messages/home/stream_messages.hpp"

#include <cstdint>
#include <functional>

namespace hearth::client {

/// Starts to write all bytes of a fetch to a duplicate of `socket`, which must be non-blocking.
using FileSender = std::function<void(int socket)>;

/// Called on the loop's thread, never from inside a call to the fetcher.
class StreamConsumer {
 public:
  StreamConsumer() = default;
  StreamConsumer(const StreamConsumer&) = delete;
  StreamConsumer& operator=(const StreamConsumer&) = delete;
  virtual ~StreamConsumer() = default;

  virtual void on_header(const home::StreamHeader& header) = 0;  ///< Once, first.
  virtual void on_media(Bytes bytes) = 0;                        ///< Not empty; see `taken`.
  virtual void on_end() = 0;                                     ///< Everything is there.
  virtual void on_failed(const Error& error) = 0;                ///< It will never be.
  /// A connection has broken, and the stream will go on. Only measurements need to know.
  virtual void on_interrupted(const Error& /*error*/) {}

  /// Asked after `on_header`. If true, a source with a local file may call `on_file` once instead
  /// of `on_media`. `on_end` or `on_failed` follows, and cancelling shuts the socket down.
  [[nodiscard]] virtual bool takes_files() const { return false; }
  virtual void on_file(const FileSender& /*send*/) {}
};

/// MediaStream is the consumer's handle on a stream in progress. It delivers a bounded number of
/// bytes ahead of `taken`. The consumer may cancel and drop it from inside its callbacks.
class MediaStream {
 public:
  MediaStream() = default;
  MediaStream(const MediaStream&) = delete;
  MediaStream& operator=(const MediaStream&) = delete;
  virtual ~MediaStream() = default;

  /// The consumer is done with so many more bytes.
  virtual void taken(std::uint64_t bytes) = 0;
  /// Ends everything. The consumer is not called any more.
  virtual void cancel() = 0;
};

}  // namespace hearth::client
