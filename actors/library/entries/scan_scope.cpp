#include "actors/library/entries/scan_scope.hpp"

namespace hearth::home {

const std::string* find_enclosing(const PathSet& paths, std::string_view path) {
  for (;;) {
    if (const auto found = paths.find(path); found != paths.end()) {
      return &*found;
    }
    if (path.empty()) {
      return nullptr;
    }
    const auto slash = path.rfind('/');
    path = path.substr(0, slash == std::string_view::npos ? 0 : slash);
  }
}

std::string join_path(std::string_view folder, std::string_view path) {
  std::string joined(folder);
  joined.append(folder.empty() || path.empty() ? "" : "/").append(path);
  return joined;
}

bool ScanScope::reaches(std::string_view path) const {
  if (path.empty() || is_whole() || contains(path)) {
    return true;
  }
  const auto prefix = std::string(path) + '/';
  const auto next = paths.lower_bound(prefix);
  return next != paths.end() && next->starts_with(prefix);
}

void ScanScope::add(const std::string& path) {
  constexpr std::size_t paths_max = 10'000;
  if (path.empty() || paths.size() >= paths_max) {
    paths = {std::string()};
  } else if (!contains(path)) {
    paths.insert(path);
  }
}

}  // namespace hearth::home
