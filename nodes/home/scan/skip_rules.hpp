#pragma once

#include "messages/base/text.hpp"

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

enum class Hides : std::uint8_t {
  everything,
  music,   ///< Songs and playlists, but no audiobooks.
  photos,  ///< Photos and the family's clips, but no films, covers or posters.
};

enum class PatternSyntax : std::uint8_t {
  gitignore,
  plex,  ///< Nothing is negated, and a pattern without a slash matches only files.
  none,  ///< The content does not matter.
};

/// ExclusionFile is a kind of file by which a program is told to pass over a folder or parts of it.
struct ExclusionFile {
  std::string_view name;
  std::string_view reason;  ///< The stable word in a scan's summary.
  PatternSyntax syntax = PatternSyntax::gitignore;
  Hides hides = Hides::everything;
};

inline constexpr std::string_view own_exclusion = "ignored";
inline constexpr std::string_view hidden_by_android = "android";
inline constexpr std::string_view hidden_by_navidrome = "navidrome";
inline constexpr std::string_view hidden_by_apple = "apple_photos";
inline constexpr std::string_view hidden_by_google = "google_photos";
inline constexpr std::string_view hidden_by_system = "system";
/// The problem of a library of Apple Photos whose database cannot be read.
inline constexpr std::string_view apple_database = "apple_database";
/// The problem of such a library that lacks some of its originals.
inline constexpr std::string_view apple_originals = "apple_originals";

/// Sources: Jellyfin's "Excluding Files and Directories", `Filter.py` of Plex's scanners,
/// Navidrome's `IgnoreChecker`, and `FileUtils.isDirectoryHidden` of Android's MediaProvider.
inline constexpr auto exclusion_files = std::to_array<ExclusionFile>({
    {".hearthignore", own_exclusion},
    {".ignore", "jellyfin"},
    {".embyignore", "emby"},
    {".plexignore", "plex", PatternSyntax::plex},
    {".ndignore", hidden_by_navidrome, PatternSyntax::gitignore, Hides::music},
    {".nomedia", hidden_by_android, PatternSyntax::none, Hides::photos},
});

/// Null if `name` is none.
[[nodiscard]] const ExclusionFile* exclusion_file_named(std::string_view name);
[[nodiscard]] inline bool is_ignore_file(std::string_view name) {
  return exclusion_file_named(name) != nullptr;
}

/// Whether a leading dot hides `name`. It does not hide the cover ".folder.jpg", or a title that
/// begins with an ellipsis or a number, such as "...Live" and ".38 Special".
[[nodiscard]] bool is_hidden_name(std::string_view name);

/// Whether Google Takeout gives this name to the bin or to the locked folder, in some language.
/// Unless the folder is known to be `in_takeout`, names that people use too do not count.
[[nodiscard]] bool is_takeout_bin(std::string_view name, bool in_takeout);

/// Whether a file or folder is a bin, snapshot, thumbnail store or temporary file that an
/// operating system, a NAS or a sync tool keeps for itself.
[[nodiscard]] bool is_housekeeping(std::string_view name);

/// Whether a folder is a desktop's wastebasket. It may lie anywhere, wherever XDG_DATA_HOME points.
/// Source: the Trash specification of freedesktop.org.
[[nodiscard]] bool is_wastebasket(std::string_view path,
                                  const std::vector<std::string>& subfolders);

/// IgnoreRules holds the patterns of one exclusion file. In any syntax, case does not matter and a
/// backslash may separate folders.
class IgnoreRules {
 public:
  /// `content` may have any encoding and line ending. `folder` holds the file. `outer` are the
  /// rules of the folders above, or null.
  IgnoreRules(std::string_view content, std::string folder,
              std::shared_ptr<const IgnoreRules> outer,
              PatternSyntax syntax = PatternSyntax::gitignore);

  /// Whether it has not even a comment.
  [[nodiscard]] bool is_blank() const { return is_blank_; }
  [[nodiscard]] bool has_patterns() const { return !patterns_.empty(); }
  /// Forgets patterns such as "*" that match everything, unless another pattern makes exceptions.
  void drop_catch_alls();
  /// Makes them the rules of a folder above the media folder, which is `path` from there. Forgets
  /// the patterns that match all of the media folder.
  void move_above(std::string_view path);
  /// `path` is in the media folder, below the folder of these rules.
  [[nodiscard]] bool ignores(std::string_view path, bool is_folder) const;

 private:
  struct Pattern {
    std::vector<std::string> parts;
    bool is_negated = false;
    bool is_for_folders = false;
    bool is_for_files = false;
  };

  void add(std::string line, PatternSyntax syntax);

  std::string folder_;
  std::vector<std::string> way_down_;  ///< From their folder to a media folder below it.
  std::shared_ptr<const IgnoreRules> outer_;
  std::vector<Pattern> patterns_;
  bool is_blank_ = true;
};

}  // namespace hearth::home
