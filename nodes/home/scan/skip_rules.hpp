#pragma once

#include "messages/base/split.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// Notepad adds ".txt" to the name, and Windows hides that.
[[nodiscard]] inline bool is_ignore_file(std::string_view name) {
  return name == ".hearthignore" || name == ".hearthignore.txt";
}

/// Whether a file or folder is a bin, snapshot, thumbnail store or temporary file that an
/// operating system, a NAS or a sync tool keeps for itself.
[[nodiscard]] bool is_housekeeping(std::string_view name);

/// Whether a folder is a desktop's wastebasket. It may lie anywhere, wherever XDG_DATA_HOME points.
/// Source: the Trash specification of freedesktop.org.
[[nodiscard]] bool is_wastebasket(std::string_view path,
                                  const std::vector<std::string>& subfolders);

/// IgnoreRules holds the patterns of one `.hearthignore` file. They are those of gitignore(5),
/// except that case does not matter and a backslash may separate folders.
class IgnoreRules {
 public:
  /// `content` may have any encoding and line ending. `folder` holds the file. `outer` are the
  /// rules of the folders above, or null, and must outlive these.
  IgnoreRules(std::string_view content, std::string folder, const IgnoreRules* outer);

  /// A blank file excludes its whole folder.
  [[nodiscard]] bool is_blank() const { return is_blank_; }
  /// `path` is in the media folder, below the folder of these rules.
  [[nodiscard]] bool ignores(std::string_view path, bool is_folder) const;

 private:
  struct Pattern {
    std::vector<std::string> parts;
    bool is_negated = false;
    bool is_for_folders = false;
  };

  void add(std::string line);

  std::string folder_;
  const IgnoreRules* outer_;
  std::vector<Pattern> patterns_;
  bool is_blank_ = true;
};

}  // namespace hearth::home
