#include "actors/library/catalogue/library_scan.hpp"
#include "actors/library/entries/item_id.hpp"
#include "messages/envelope/codec.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <deque>
#include <map>
#include <random>
#include <set>
#include <string>
#include <vector>

namespace hearth::home {
namespace {

/// A model of two media folders, scanned with the runs' messages in a random order.
class MovingLibrary {
 public:
  struct Node {
    std::uint64_t key = 0;
    std::uint64_t content = 0;  ///< Zero: a folder.
  };

  explicit MovingLibrary(unsigned seed) : chance_(seed) {}

  /// Creates, renames, moves or swaps something. Few names and contents make collisions common.
  void change() {
    const auto from = pick(false);
    const auto to =
        chance_() % 3 == 0 ? pick(false) : pick(true) + '/' + std::to_string(chance_() % 4);
    if (chance_() % 3 == 0) {
      disk.try_emplace(to, Node{last_key_ += 2, chance_() % 3});
      return;
    }
    if (from.size() == 2 || to.size() == 2 || from.starts_with(to) || to.starts_with(from)) {
      return;
    }
    for (const auto& [path, node] : std::exchange(disk, {})) {
      const auto other = path.starts_with(to) ? from + path.substr(to.size()) : path;
      disk[path.starts_with(from) ? to + path.substr(from.size()) : other] = node;
    }
  }

  void restart() {
    const auto stored = encode(catalogue.snapshot());
    catalogue = CatalogueMachine({});
    catalogue.restore(decode<CatalogueSnapshot>(stored).value());
    scans = {};
  }

  void scan(const std::vector<std::string>& folders = {"/a", "/b"}) {
    std::vector<std::deque<ScanInput>> runs;
    for (const auto& command : take(SetMediaFolders{folders})) {
      if (const auto* order = std::get_if<StartScan>(&command)) {
        runs.push_back(walk(*order));
      }
    }
    while (!runs.empty()) {
      auto& run = runs[chance_() % runs.size()];
      take(run.front());
      run.pop_front();
      std::erase_if(runs, [](const auto& each) { return each.empty(); });
    }
  }

  [[nodiscard]] Item item_at(const std::string& path) const {
    const auto slot = catalogue.store().find(path.substr(0, 2), below_root(path));
    return slot == no_slot ? Item{} : catalogue.store().item(slot);
  }

  std::map<std::string, Node> disk{{"/a", {1, 0}}, {"/b", {3, 0}}};
  CatalogueMachine catalogue{std::vector<std::string>()};
  LibraryScan scans;

 private:
  static std::string below_root(const std::string& path) {
    return path.size() > 2 ? path.substr(3) : "";
  }

  std::string pick(bool is_folder) {
    for (;;) {
      const auto at = std::next(disk.begin(), static_cast<std::ptrdiff_t>(chance_() % disk.size()));
      if (!is_folder || at->second.content == 0) {
        return at->first;
      }
    }
  }

  /// Reports the walk, and returns the rest of the run.
  std::deque<ScanInput> walk(const StartScan& order) {
    std::map<ItemId, KnownFile> known(order.known.begin(), order.known.end());
    std::deque<ScanInput> rest;
    ScanWalked walked;
    ScanFinished finished;
    walked.run = finished.run = order.run;
    for (const auto& [path, node] : disk) {
      if (!path.starts_with(order.scope.folder)) {
        continue;
      }
      finished.seen.push_back(item_id_of(order.scope.folder, below_root(path)));
      const auto before = known.extract(finished.seen.back());
      if (before && before.mapped().disk.key == node.key) {
        continue;
      }
      walked.arrived.push_back(node.key);
      if (before) {
        walked.replaced.push_back(before.mapped().id);
      }
      FileProbed probed;
      probed.file = {order.scope.folder, below_root(path), node.content == 0, 9, 9, 9,
                     {0, node.key},      node.content};
      probed.item.kind = ItemKind::audio;
      rest.emplace_back(ScanBatch{order.run, {probed}, {}, {}, {}});
    }
    for (const auto& [place, file] : known) {
      walked.absent.push_back(file.id);
    }
    std::ranges::sort(walked.arrived);
    std::ranges::sort(finished.seen);
    take(walked);
    rest.emplace_back(finished);
    return rest;
  }

  std::vector<ScanCommand> take(const ScanInput& input) {
    std::vector<ScanCommand> commands;
    ScanStep step{catalogue, [this](const auto& event) { catalogue.apply(event); }, commands,
                  now_ += Millis{1}};
    scans.take(input, step);
    return commands;
  }

  std::mt19937 chance_;
  std::uint64_t last_key_ = 101;
  WallTime now_{};
};

TEST(LibraryMoves, EveryFileAndFolderKeepsItsIdVersionAndDate) {
  for (unsigned seed = 1; seed <= 40; ++seed) {
    MovingLibrary library(seed);
    std::map<std::uint64_t, Item> first_by_key;
    for (unsigned round = 0; round < 20; ++round) {
      SCOPED_TRACE("seed " + std::to_string(seed) + ", round " + std::to_string(round));
      for (int i = 0; i < 6; ++i) {
        library.change();
      }
      if ((seed + round) % 5 == 0) {
        library.restart();
      }
      library.scan();
      ASSERT_EQ(library.catalogue.store().size(), library.disk.size());
      ASSERT_EQ(library.scans.shown().removed, 0U);
      for (const auto& [path, node] : library.disk) {
        auto expected = first_by_key.try_emplace(node.key, library.item_at(path)).first->second;
        expected.parent = library.item_at(path.substr(0, path.rfind('/'))).id;
        ASSERT_TRUE(!expected.id.is_zero() && library.item_at(path) == expected) << path;
      }
    }
  }
}

TEST(LibraryMoves, AFolderDoesNotFollowItsFilesIntoAnotherOfTheSameName) {
  MovingLibrary library(1);
  library.disk.insert({{"/a/shared", {5, 0}}, {"/a/shared/x", {7, 1}}});
  library.scan();
  library.disk = {
      {"/a", {1, 0}}, {"/a/in", {11, 0}}, {"/a/in/shared", {9, 0}}, {"/a/in/shared/x", {7, 1}}};
  library.scan();
  EXPECT_EQ(library.item_at("/a/in/shared/x").id, item_id_of("/a", "shared/x"));
  EXPECT_EQ(library.item_at("/a/in/shared").id, item_id_of("/a", "in/shared"));
}

TEST(LibraryMoves, FoldersKeepTheirIdsOnAnotherDiskHoweverLateItIsScanned) {
  const std::map<std::string, std::uint64_t> tree{{"/t", 0},       {"/t/1", 0}, {"/t/1/x", 1},
                                                  {"/t/1/y", 2},   {"/t/2", 0}, {"/t/2/in", 0},
                                                  {"/t/2/in/z", 3}};
  for (unsigned seed = 1; seed <= 200; ++seed) {
    MovingLibrary library(seed);
    const auto roots = library.disk;
    std::uint64_t key = 3;
    for (const std::string root : {"/a", "/b"}) {
      library.disk = roots;
      for (const auto& [path, content] : tree) {
        library.disk[root + path] = {key += 2, content};
      }
      library.scan();
    }
    for (const auto& [path, content] : tree) {
      const auto item = library.item_at("/b" + path);
      ASSERT_EQ(item.id, item_id_of("/a", path.substr(1))) << path << ", seed " << seed;
      ASSERT_EQ(item.parent, library.item_at("/b" + path.substr(0, path.rfind('/'))).id);
    }
  }
}

TEST(LibraryMoves, ABackupDoesNotTakeTheIdOfAFolderWithoutStableInodes) {
  MovingLibrary library(1);
  library.disk.insert({{"/a/shared", {4, 0}}, {"/a/shared/x", {6, 1}}});
  library.scan();
  library.disk.insert({{"/a/backup", {4, 0}}, {"/a/backup/x", {6, 1}}, {"/a/shared/y", {8, 2}}});
  library.disk["/a/shared"].key = 10;
  library.scan();
  EXPECT_EQ(library.item_at("/a/shared").id, item_id_of("/a", "shared"));
  EXPECT_EQ(library.item_at("/a/backup").id, item_id_of("/a", "backup"));
}

TEST(LibraryMoves, AFolderWithoutStableInodesIsKnownByAnyOfItsFiles) {
  MovingLibrary library(1);
  const auto scan_with = [&library, roots = library.disk](std::uint64_t key, const char* path,
                                                          MovingLibrary::Node file) {
    library.disk = roots;
    library.disk.insert({{"/a/shared", {key, 0}}, {path, file}});
    library.scan();
    return library.item_at("/a/shared").id;
  };
  const auto first = scan_with(4, "/a/shared/x", {6, 1});
  EXPECT_EQ(scan_with(8, "/a/shared/renamed", {6, 1}), first);
  EXPECT_NE(scan_with(10, "/a/shared/other", {12, 2}), first);
}

TEST(LibraryMoves, MediaFoldersComeAndGoAtRunTime) {
  MovingLibrary library(1);
  library.disk.insert({{"/a/x", {5, 1}}, {"/b/y", {7, 2}}});
  library.scan();
  const auto item = library.item_at("/a/x");
  library.scan({"/a"});
  EXPECT_EQ(library.catalogue.store().size(), 2U) << "the media folder and its file";
  EXPECT_TRUE(library.item_at("/a/x").parent.is_zero());
  library.scan({});
  EXPECT_EQ(library.catalogue.store().size(), 0U);
  EXPECT_EQ(library.scans.progress(), ScanProgress{});
  library.scan();
  EXPECT_EQ(library.item_at("/a/x"), item);
}

}  // namespace
}  // namespace hearth::home
