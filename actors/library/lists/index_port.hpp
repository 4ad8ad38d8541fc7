#pragma once

#include <functional>
#include <iosfwd>
#include <memory>
#include <string>

namespace hearth::home {

/// The file that keeps a home's index across restarts. Without it, each start rebuilds the index.
struct IndexPort {
  std::string program = {};  ///< Identifies the build. If it is empty, no index file is used.
  std::function<std::unique_ptr<std::istream>()> read = {};
  /// Discards the old file and opens a new one. Returns null if there is no room.
  std::function<std::unique_ptr<std::ostream>()> write = {};
};

}  // namespace hearth::home
