#pragma once

#include "messages/home/catalogue_events.hpp"
#include "messages/home/stream_messages.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace hearth::home {

/// Where the bytes of a stream are, and that they must still be the same file.
struct StreamSource {
  std::string folder;
  std::string path;
  std::uint64_t size = 0;
  std::int64_t mtime_ns = 0;
  std::uint64_t inode = 0;
  bool embedded_art = false;   ///< The cover inside the file, not the file.
  bool art_file = false;       ///< `path` is a folder cover: size, mtime and inode are not checked.
  bool subtitle_file = false;  ///< `path` is an external subtitle, which is not checked either.
  Item item = {};              ///< The item that was asked for.
  DiskState disk = {};
  std::uint64_t fingerprint = 0;
  CueCut cut = {};  ///< If `item` is a track of the disc image at `path`.
  /// The other files that a rendition of a film is made of: its sound files, then its later parts.
  std::vector<StreamSource> more = {};
};

struct FoundStream {
  StreamHeader header;  ///< `error` is set if the request cannot be served.
  StreamSource source;
};

}  // namespace hearth::home
