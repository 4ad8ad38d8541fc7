#include "sim/world/folder_tree.hpp"

#include "messages/base/text.hpp"
#include "sim/world/media.hpp"

#include <algorithm>
#include <array>
#include <string_view>

namespace hearth::sim {

namespace {

constexpr std::size_t tree_depth_max = 4;
constexpr std::size_t tree_path_bytes_max = 160;

constexpr std::array<std::string_view, 8> folder_names{
    "Music", "Kids", "2024", "a", "Caf\xc3\xa9", "R&B <live>", "100% _mix_", "Vol. 1"};
/// Some of these sort before '/', and some after it.
constexpr std::array<std::string_view, 6> name_endings{" 2", "-private", ".old", "0", "s", "\\x"};

std::string related_path(std::string path, Random& random) {
  const auto name_at = path.rfind('/') + 1;
  std::string name(folder_names.at(random.below(folder_names.size())));
  switch (random.below(10)) {
    case 0: return name;
    case 1: return path + '/' + path.substr(name_at);
    case 2: return name + '/' + path;
    case 3: path[name_at] = ascii_lower(path[name_at]); return path;
    case 4:
    case 5:
    case 6: return path + '/' + name;
    default: return path.append(name_endings.at(random.below(name_endings.size())));
  }
}

}  // namespace

std::vector<std::string> draw_folder_tree(Random random, std::uint32_t count) {
  std::vector<std::string> tree;
  if (count > 0) {
    tree.push_back(std::string(plaintext_marker) + " Album");
    tree.push_back(tree.front() + std::string(name_endings.at(random.below(name_endings.size()))));
  }
  while (tree.size() < count) {
    const auto path = related_path(tree[random.below(tree.size())], random);
    const auto line = folders_above(path + '/');
    if (line.size() > tree_depth_max || path.size() > tree_path_bytes_max) {
      continue;
    }
    for (const auto& folder : line) {
      if (std::ranges::count(tree, folder) == 0) {
        tree.push_back(folder);
      }
    }
  }
  tree.resize(count);
  return tree;
}

}  // namespace hearth::sim
