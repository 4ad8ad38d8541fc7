#include "actors/library/lists/index_file.hpp"

#include "actors/library/indexes/index_image.hpp"
#include "tests/support/stored_library.hpp"

#include <gtest/gtest.h>

#include <random>
#include <sstream>

namespace hearth::home {
namespace {

using testing::id_at;
using testing::media_root;
using testing::track_at;

/// A file whose content is kept when it is closed.
class KeptFile : public std::ostringstream {
 public:
  explicit KeptFile(std::string& content) : content_(content) {}
  KeptFile(const KeptFile&) = delete;
  KeptFile& operator=(const KeptFile&) = delete;
  ~KeptFile() override { content_ = str(); }

 private:
  std::string& content_;
};

class IndexFileTest : public ::testing::Test, protected testing::StoredLibrary {
 public:
  IndexPort port(std::string program = "one build") {
    return {std::move(program), [this] { return std::make_unique<std::istringstream>(saved); },
            [this] {
              ++writes;
              return std::make_unique<KeptFile>(saved);
            }};
  }

  void save() { IndexFile(port()).save(log, machine, index); }

  /// Returns whether the file was of use.
  bool restart(IndexPort through) {
    const auto before = writes;
    machine = CatalogueMachine({media_root});
    log = CatalogueLog(1000);
    EXPECT_TRUE(IndexFile(std::move(through)).recover(disk.log, log, machine, index));
    return writes == before;
  }

  void change_some(int count) {
    const auto any = [this](const char* stem, unsigned kinds) {
      return stem + std::to_string(chance() % kinds);
    };
    for (int i = 0; i < count; ++i) {
      const auto path = any("dir", 4) + any("/song", 12) + ".mp3";
      auto track = track_at(path, {any("Ärtist ", 5), any("Album ", 3)});
      track.item.details.tags = {{"composer", any("Composer ", 3)},
                                 {"label", any("Label ", 2)},
                                 {"artistsort", any("Sorted ", 4)}};
      track.item.details.chapters.resize(chance() % 2);
      if (chance() % 4 == 0 && machine.find(id_at(path))) {
        apply({ItemRemoved{id_at(path)}});
      } else {
        put({track});
      }
    }
  }

  void rename(const std::string& from, const std::string& to) {
    std::vector<CatalogueEvent> events;
    for (auto entry : machine.snapshot().entries) {
      if (entry.path.starts_with(from)) {
        entry.path.replace(0, from.size(), to);
        events.emplace_back(ItemChanged{std::move(entry)});
      }
    }
    apply(events);
  }

  std::vector<ItemsPage> answers() {
    const LibraryView view(machine);
    std::vector<ItemsPage> pages;
    for (const auto list : {View::artists, View::albums, View::tracks, View::composers}) {
      pages.push_back(index.browse({view_id(list), "", 500}, view).value());
      for (const auto* words : {"artist 1", "composer", "labl", "song"}) {
        SearchItems query{words, "", 500, view_id(list)};
        query.options.ranks = true;
        pages.push_back(index.search(query, view).value());
      }
    }
    return pages;
  }

  void expect_what_the_rows_give() {
    const auto catalogue = machine.snapshot();
    const auto given = answers();
    restart({});
    EXPECT_EQ(catalogue, machine.snapshot());
    EXPECT_EQ(given, answers());
  }

  void SetUp() override {
    restart({});
    change_some(40);
    save();
  }

  std::mt19937 chance{1};
  std::string saved;
  int writes = 0;
};

TEST_F(IndexFileTest, AnswersAreThoseOfARebuildWhateverChangedBeforeAndAfterTheStart) {
  for (int round = 0; round < 6; ++round) {
    change_some(round % 3 * 4);
    ASSERT_TRUE(restart(port()));
    change_some(round % 2 * 6);
    if (round % 2 == 1) {
      save();
    }
    expect_what_the_rows_give();
  }
}

TEST_F(IndexFileTest, ListsThatOutliveARenamedFolderAreThoseOfARebuild) {
  std::vector<CatalogueEntry> tracks;
  for (const auto* path : {"a/CD1/one.mp3", "a/CD2/two.mp3", "b/CD3/three.mp3"}) {
    tracks.push_back(track_at(path, {"Ann", "Set", 1}));
    tracks.back().item.version.bytes[0] = 1;
  }
  put(tracks);
  const auto lists = [this] {
    const LibraryView view(machine);
    const BrowseItems by_disc{view_id(View::tracks), "", 500, {.sort = {{SortField::track}}}};
    return std::vector{index.browse({view_id(View::recent), "", 500}, view).value(),
                       index.browse(by_disc, view).value(),
                       index.search({"mp3", "", 500}, view).value()};
  };
  for (const auto& [from, to] : {std::pair{"a/CD1", "a/CD4"}, std::pair{"a", "z"}}) {
    const auto before = lists();
    rename(from, to);
    const auto given = lists();
    EXPECT_NE(given, before);
    restart({});
    EXPECT_EQ(given, lists());
  }
}

/// The links of a guest's albums are copied from the owner's, and a rename skips their summaries.
TEST_F(IndexFileTest, RenamesAndRetagsLeaveEveryScopeAsARebuildDoes) {
  const auto any = [this](const char* stem, unsigned kinds) {
    return stem + std::to_string(chance() % kinds);
  };
  const auto pages = [this](const LibraryScope& scope) {
    const LibraryView view(machine, scope);
    std::vector<ItemsPage> all;
    for (const auto list : {View::artists, View::albums, View::composers, View::genres}) {
      all.push_back(index.browse({view_id(list), "", 500}, view).value());
      all.push_back(index.search({"ann", "", 500, view_id(list)}, view).value());
    }
    all.push_back(index.search({"take", "", 500}, view).value());
    return all;
  };
  const LibraryScope part(std::vector<LibraryPlace>{{media_root, "top0"}});
  for (int step = 1; step <= 80 && !HasFailure(); ++step) {
    const auto folder = any("top", 2) + any("/album", 4);
    auto track = track_at(folder + any("/take", 4) + ".mp3", {any("Ann ", 3), any("Set ", 4)});
    track.item.version.bytes[0] = static_cast<std::uint8_t>(step);
    track.item.details.genre = any("Genre ", 3);
    track.item.details.tags = {{"composer", any("Ann ", 5)}, {"musicbrainz_artistid", any("", 2)}};
    put({track});
    if (step % 4 != 0) {
      continue;
    }
    static_cast<void>(std::pair(pages(LibraryScope::all()), pages(part)));
    rename(folder + "/", any("top", 2) + any("/moved", 1000) + "/");
    const auto given = std::pair(pages(LibraryScope::all()), pages(part));
    index.restore(machine);
    const auto of_part = pages(part);  // Before the owner's groups have anything to copy.
    EXPECT_EQ(given, std::pair(pages(LibraryScope::all()), of_part)) << step;
    restart({});
    static_cast<void>(pages(LibraryScope::all()));
    EXPECT_EQ(pages(part), of_part) << step;
  }
}

TEST_F(IndexFileTest, ThePersonalPartFitsOnlyItsOwnDataAndCatalogue) {
  const auto is_read_with = [this](std::uint64_t stamp) {
    int marker = 0;
    machine = CatalogueMachine({media_root});
    log = CatalogueLog(1000);
    const auto read = [&marker](ImageStream& image) { image.bytes(&marker, sizeof marker); };
    EXPECT_TRUE(IndexFile(port()).recover(disk.log, log, machine, index, {stamp, read}));
    return marker == 7;
  };
  const auto write = [marker = 7](ImageStream& image) mutable {
    image.bytes(&marker, sizeof marker);
  };
  EXPECT_FALSE(is_read_with(0));
  IndexFile(port()).save(log, machine, index, {1, write});
  EXPECT_TRUE(is_read_with(1));
  EXPECT_FALSE(is_read_with(2));
  change_some(1);
  EXPECT_FALSE(is_read_with(1));
}

TEST_F(IndexFileTest, ADamagedFileIsRebuilt) {
  const auto whole = saved;
  for (const auto at : {std::size_t{0}, std::size_t{5}, whole.size() / 2, whole.size() - 1}) {
    saved = whole.substr(0, at);
    EXPECT_FALSE(restart(port()));
    saved = whole;
    saved[at] = static_cast<char>(~saved[at]);
    EXPECT_FALSE(restart(port()));
  }
  EXPECT_TRUE(restart(port()));
  expect_what_the_rows_give();
}

TEST_F(IndexFileTest, AnotherBuildDoesNotUseTheFile) {
  EXPECT_FALSE(restart(port("its successor")));
}

TEST_F(IndexFileTest, TheFileOfAnotherHistoryIsNotUsed) {
  testing::StoredLibrary other;
  other.put({track_at("a.mp3", {"Ann"})});
  IndexFile(port()).save(other.log, other.machine, other.index);
  EXPECT_FALSE(restart(port()));
  expect_what_the_rows_give();
}

TEST_F(IndexFileTest, TheFileDoesNotHideARowThatARepairDropped) {
  std::string key;
  ASSERT_TRUE(disk.log.rows(CatalogueLog::stream, "e", [&key](std::string_view each, BytesView) {
    key = each;
    return Result<void>();
  }));
  disk.write({CatalogueLog::stream, 0, {}, {{key, std::nullopt}}, {}, 0});
  EXPECT_FALSE(restart(port()));
}

}  // namespace
}  // namespace hearth::home
