#pragma once

#include <functional>
#include <iosfwd>
#include <memory>
#include <string>

namespace hearth::home {

/// Where a home keeps its index between two starts. Without a port, each start builds it.
struct IndexPort {
  std::string program = {};  ///< Differs for any two builds. Empty: there is no port.
  std::function<std::unique_ptr<std::istream>()> read = {};
  /// Discards what was there. Null: there is no room.
  std::function<std::unique_ptr<std::ostream>()> write = {};
};

}  // namespace hearth::home
