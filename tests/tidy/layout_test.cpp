// Folders stay small. Those of nodes/ and actors/library/ stand in rows, and each includes only
// those in lower rows.

#include "tests/tidy/source_text.hpp"

#include <gtest/gtest.h>

#include "checkout_paths.hpp"
#include <algorithm>
#include <filesystem>
#include <map>
#include <regex>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::tidy {
namespace {

/// The rows of the tables in nodes/README.md, counted from the bottom: of the groups, and of the
/// folders within each group.
const std::map<std::string, int> row_of{
    // clang-format off
    {"common", 0}, {"home", 1}, {"cluster", 1}, {"drills", 2}, {"launch", 3}, {"cli", 4},

    {"common/http", 0}, {"common/support", 1}, {"common/link", 2}, {"common/sandbox", 2},
    {"common/store", 2}, {"common/health", 3}, {"common/client", 3}, {"common/import", 3},
    {"common/acme", 3}, {"common/process", 4}, {"common/account", 5}, {"common/settings", 6},

    {"home/media", 0}, {"home/scan", 0}, {"home/reach", 0}, {"home/subsonic", 1}, {"home/dlna", 1},
    {"home/transcode", 1}, {"home/api", 2}, {"home/visit", 3}, {"home/renderer", 3},
    {"home/https", 3}, {"home/lan", 3}, {"home/setup", 3}, {"home/local", 4},
    {"home/gateway", 4}, {"home/screen", 4}, {"home/backup", 0}, {"home/roles", 5},
    {"home/outside", 4}, {"home/jellyfin", 3}, {"home/embed", 6}, {"home/auth", 1},

    {"cluster/admin", 0}, {"cluster/events", 0}, {"cluster/fleet", 0}, {"cluster/relay", 0},
    {"cluster/site", 0}, {"cluster/edge", 1}, {"cluster/publish", 1}, {"cluster/query", 1},
    {"cluster/roles", 2},

    {"drills/live", 0}, {"drills/network", 0}, {"drills/stress", 0},
    // clang-format on
};

struct Place {
  std::string group;
  std::string folder;  ///< With its group. Empty in `launch` and `cli`, which have no rows.
};

/// Where the path that follows `prefix` in `text` lies. Empty if `text` starts otherwise.
Place place_after(std::string_view prefix, const std::string& text) {
  static const std::regex path("(launch|cli)/|((\\w+)/\\w+)[/.]");
  const auto rest = text.starts_with(prefix) ? text.substr(prefix.size()) : "";
  std::smatch match;
  std::regex_search(rest, match, path, std::regex_constants::match_continuous);
  return {match.str(1) + match.str(3), match.str(2)};
}

TEST(Layout, FoldersOfNodesAreIncludedOnlyFromHigherRows) {
  int checked = 0;
  for (const auto& file : read_sources()) {
    if (file.is_test() || file.path.starts_with("bench/")) {
      continue;
    }
    const auto own = place_after("nodes/", file.path);
    for (const auto& line : file.code) {
      if (!line.starts_with("#include \"nodes/")) {
        continue;
      }
      const auto other = place_after("#include \"nodes/", line);
      const bool is_same_group = own.group == other.group;
      if (is_same_group && own.folder == other.folder) {
        continue;
      }
      const auto& upper = is_same_group ? own.folder : own.group;
      const auto& lower = is_same_group ? other.folder : other.group;
      ASSERT_TRUE(row_of.contains(upper) && row_of.contains(lower)) << file.path << ": " << line;
      EXPECT_GT(row_of.at(upper), row_of.at(lower)) << file.path << ": " << line;
      ++checked;
    }
  }
  EXPECT_GT(checked, 0);
}

TEST(Layout, AStageOfTheLibraryIncludesOnlyEarlierOnes) {
  // The table in actors/library/README.md, and then the files beside those folders.
  const std::vector<std::string> stages{"names/", "entries/", "works/", "catalogue/",
                                        "marks/", "indexes/", "smart/", "lists/",
                                        "links/", "changes/", ""};
  const std::string library = "actors/library/";
  const auto stage_of = [&](const std::string& text) {
    const auto rest = text.substr(text.find(library) + library.size());
    return std::ranges::find(stages, rest.substr(0, rest.find('/') + 1)) - stages.begin();
  };
  int checked = 0;
  for (const auto& file : read_sources()) {
    for (const auto& line : file.code) {
      if (file.path.starts_with(library) && line.starts_with("#include \"" + library)) {
        ASSERT_LT(stage_of(file.path), std::ssize(stages)) << file.path << " is in no stage";
        EXPECT_GE(stage_of(file.path), stage_of(line)) << file.path << ": " << line;
        ++checked;
      }
    }
  }
  EXPECT_GT(checked, 0);
}

TEST(Layout, TheLibraryKnowsNothingOfTheHomeThatItIsPartOf) {
  for (const auto& file : read_sources()) {
    for (const auto& line : file.code) {
      EXPECT_FALSE(file.path.starts_with("actors/library/") &&
                   line.starts_with("#include \"actors/home/"))
          << file.path << ": " << line;
    }
  }
}

TEST(Layout, NoFolderHasMoreFilesThanANewcomerCanSurvey) {
  namespace fs = std::filesystem;
  constexpr int files_max = 80;
  std::map<fs::path, int> files;
  for (fs::recursive_directory_iterator at(HEARTH_SOURCE_DIR), end; at != end; ++at) {
    const auto name = at->path().filename();
    if (name == ".git" || name == "build" || name == "node_modules" || name == "__pycache__") {
      at.disable_recursion_pending();
    } else if (at->is_regular_file()) {
      ++files[at->path().parent_path()];
    }
  }
  EXPECT_GT(files.size(), 100U);
  for (const auto& [folder, count] : files) {
    EXPECT_LE(count, files_max) << folder << ": divide it by subject";
  }
}

}  // namespace
}  // namespace hearth::tidy
