#pragma once

#include <functional>
#include <set>
#include <string>
#include <string_view>

namespace hearth::home {

using PathSet = std::set<std::string, std::less<>>;

/// The innermost of `paths` that is `path` or a folder above it, or null. "" encloses every path.
[[nodiscard]] const std::string* find_enclosing(const PathSet& paths, std::string_view path);

[[nodiscard]] std::string join_path(std::string_view folder, std::string_view path);

/// ScanScope is the part of one media folder that a scan looks at: some files or folders with all
/// that is in them. The default is everything.
struct ScanScope {
  std::string folder = {};  ///< The media folder's absolute path. Empty: every media folder.
  PathSet paths = {std::string()};

  [[nodiscard]] bool is_whole() const { return paths.contains(std::string_view()); }
  [[nodiscard]] bool contains(std::string_view path) const {
    return find_enclosing(paths, path) != nullptr;
  }
  /// Whether `path` is in the scope, or a folder on the way to it.
  [[nodiscard]] bool reaches(std::string_view path) const;
  /// Adds a path. Beyond 10,000 paths the scope becomes the whole media folder.
  void add(const std::string& path);
};

}  // namespace hearth::home
