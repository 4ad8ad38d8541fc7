#pragma once
// Sends the bytes of files to clients: runs one StreamSenderMachine per stream on sockets, files
// and timers. Dials the data port of the super-peer that ordered the stream.

#include "actors/home/home_ports.hpp"
#include "actors/home/stream_places.hpp"
#include "messages/base/types.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/home/local/content_opener.hpp"

#include <cstdint>
#include <memory>

namespace hearth {
class DataPool;
}

namespace hearth::home {

struct StreamServerOptions {
  ProbeOptions probe;  ///< For covers inside files, thumbnails and subtitles.
  std::size_t threads = 2;
  std::size_t streams_max =
      StreamPlaces::streams_max;  ///< More are told `limit_reached`, and counted.
  Millis dial_timeout = stream_dial_timeout;
  ContentOptions content = {};
};

struct StreamServerStats {
  std::uint64_t streams_open = 0;
  std::uint64_t streams_served = 0;   ///< To the end.
  std::uint64_t streams_failed = 0;   ///< Cut: by either side, the network or a changed file.
  std::uint64_t streams_refused = 0;  ///< Told why: no such file, or beyond `streams_max`.
  std::uint64_t media_bytes = 0;      ///< Plain bytes, sealed and taken by the socket.
};

/// Threads of its own. A stream whose file does not fit its source any more tells the client so
/// in its header, if that is not sent yet, and is cut without a final mark otherwise.
class StreamServer final {
 public:
  explicit StreamServer(StreamServerOptions options);
  /// Cuts every stream and waits for the threads.
  ~StreamServer();
  StreamServer(const StreamServer&) = delete;
  StreamServer& operator=(const StreamServer&) = delete;

  // From any thread; return at once.
  /// `direct` is the connection of an order whose `direct` is not 0.
  void serve(ServeStream order, UniqueFd direct = {});
  void end(EndStreams order);

  [[nodiscard]] StreamServerStats stats() const;
  /// For the home's `LocalSource`, which shares its threads, cache and limits.
  [[nodiscard]] ContentOpener& content();
  /// The home's data connections, for wishes to park and for browsers.
  [[nodiscard]] DataPool& pool();

 private:
  class Engine;
  std::unique_ptr<Engine> engine_;
};

}  // namespace hearth::home
