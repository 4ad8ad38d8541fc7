#pragma once

#include "messages/base/error.hpp"
#include "messages/base/types.hpp"
#include "messages/home/stream_messages.hpp"

#include <cstdint>
#include <functional>

namespace hearth::client {

/// Starts to copy the requested bytes of a local file to a duplicate of the non-blocking `socket`.
using FileSender = std::function<void(int socket)>;

/// StreamConsumer receives one media stream: a header, the bytes in order, and then the end or a
/// failure. It is called on the event loop's thread, never from inside a call to its `MediaStream`.
class StreamConsumer {
 public:
  StreamConsumer() = default;
  StreamConsumer(const StreamConsumer&) = delete;
  StreamConsumer& operator=(const StreamConsumer&) = delete;
  virtual ~StreamConsumer() = default;

  virtual void on_header(const home::StreamHeader& header) = 0;  ///< Called once, before any media.
  virtual void on_media(Bytes bytes) = 0;                        ///< `bytes` is never empty.
  virtual void on_end() = 0;                                     ///< All requested bytes have come.
  virtual void on_failed(const Error& error) = 0;                ///< Final; may precede the header.
  /// Reports a broken connection after which the stream resumes by itself. It is for statistics.
  virtual void on_interrupted(const Error& /*error*/) {}

  /// Whether the consumer has a socket to which a local file may be written directly. If so, one
  /// `on_file` may follow `on_header` in place of `on_media`, and then `on_end` or `on_failed`.
  /// Cancelling shuts that socket down.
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

  /// Reports that the consumer has used up `bytes` more, which lets the stream deliver more.
  virtual void taken(std::uint64_t bytes) = 0;
  /// Stops the stream and frees its connection. The consumer gets no further callback.
  virtual void cancel() = 0;
};

}  // namespace hearth::client
