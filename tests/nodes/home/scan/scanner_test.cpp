// The scanner on real folders with real media files.

#include "nodes/home/scan/scanner.hpp"

#include "nodes/common/support/files/unique_fd.hpp"
#include "tests/support/capabilities.hpp"
#include "tests/support/media_samples.hpp"
#include "tests/support/scan_driver.hpp"
#include "tests/support/suite.hpp"
#include "tests/support/temp_folder.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <csignal>
#include <fstream>
#include <sys/inotify.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>

namespace hearth::home {
namespace {

namespace fs = std::filesystem;
using hearth::testing::copy_sample;
using hearth::testing::dawn_mp3;
using hearth::testing::probe_helper;
using hearth::testing::ScanDriver;
using hearth::testing::summer_flac;
using ::testing::IsEmpty;
using ::testing::Pair;
using ::testing::UnorderedElementsAre;

void write_file(const fs::path& path, const std::string& text) {
  fs::create_directories(path.parent_path());
  std::ofstream(path, std::ios::binary) << text;
}

class ScannerTest : public ::testing::Test {
 protected:
  [[nodiscard]] fs::path at(const std::string& path) const { return folder_.path() / path; }
  [[nodiscard]] std::string root() const { return folder_.path().string(); }

  test::TempFolder folder_;
};

TEST_F(ScannerTest, FindsMediaAndIgnoresTheRest) {
  copy_sample(dawn_mp3, at("a/Dawn.MP3"));
  write_file(at("notes.txt"), "not media");
  write_file(at("noextension"), "not media");
  write_file(at("._a.mp3"), "what a Mac leaves");
  fs::create_directories(at("empty/below"));

  ScanDriver home({root()});
  const auto result = home.scan();
  EXPECT_EQ(result.added, 1U);
  EXPECT_THAT(result.problems, IsEmpty());
  EXPECT_EQ(home.machine.store().slots().size(), 3U) << "the media folder, a folder and the song";
  ASSERT_NE(home.item(root(), "a/Dawn.MP3"), std::nullopt);
  EXPECT_EQ(home.item(root(), "a/Dawn.MP3")->extension, "mp3");
  EXPECT_EQ(home.item(root(), "a")->title, "a");
}

TEST_F(ScannerTest, ReportsLinksAndFollowsNone) {
  copy_sample(dawn_mp3, at("a.mp3"));
  test::TempFolder outside;
  copy_sample(dawn_mp3, outside.path() / "b.mp3");
  fs::create_symlink(at("a.mp3"), at("inside.mp3"));
  fs::create_symlink(outside.path() / "b.mp3", at("outside.mp3"));
  fs::create_directory_symlink(folder_.path(), at("loop"));
  fs::create_directory_symlink(outside.path(), at("out"));
  fs::create_symlink("/nowhere", at("dangling"));

  ScanDriver home({root()});
  const auto result = home.scan();
  EXPECT_EQ(result.added, 1U);
  EXPECT_THAT(result.problems,
              UnorderedElementsAre(Pair(at("inside.mp3"), "symlink"),
                                   Pair(at("outside.mp3"), "symlink"), Pair(at("loop"), "symlink"),
                                   Pair(at("out"), "symlink"), Pair(at("dangling"), "symlink")));
}

TEST_F(ScannerTest, ReportsWhatIsNoRegularFileAndWaitsForNothing) {
  ASSERT_EQ(::mkfifo(at("fifo.mp3").c_str(), 0644), 0);
  ASSERT_EQ(::mkfifo(at("fifo.txt").c_str(), 0644), 0);
  sockaddr_un address{AF_UNIX, {}};
  const auto path = at("s.flac").string();
  ASSERT_LT(path.size(), sizeof address.sun_path);
  path.copy(address.sun_path, path.size());
  const UniqueFd socket(::socket(AF_UNIX, SOCK_STREAM, 0));
  ASSERT_EQ(::bind(socket.get(), reinterpret_cast<sockaddr*>(&address), sizeof address), 0);

  const auto result = ScanDriver({root()}).scan();
  EXPECT_THAT(result.problems,
              UnorderedElementsAre(Pair(at("fifo.mp3"), "special"), Pair(at("s.flac"), "special")));
}

TEST_F(ScannerTest, ReportsWhatNobodyCanOpen) {
  write_file(at("text.mp3"), "this is no music\n");
  write_file(at("text.jpg"), "this is no picture\n");
  write_file(at("text.mp4"), "this is no film\n");
  write_file(at("zeros.flac"), std::string(100'000, '\0'));
  std::string noise;
  for (std::uint32_t i = 0, x = 1; i < 200'000; ++i) {
    x = x * 1664525U + 1013904223U;
    noise.push_back(static_cast<char>(x >> 24U));
  }
  for (const auto* name : {"noise.mp3", "noise.m4a", "noise.ogg", "noise.aac", "noise.mpg",
                           "noise.mkv", "noise.png", "noise.webp", "noise.wav", "noise.ts"}) {
    write_file(at(name), noise);
  }
  write_file(at("nothing.mp3"), "");

  ScanDriver home({root()});
  const auto result = home.scan();
  EXPECT_EQ(result.added, 0U);
  for (const auto& [path, reason] : result.problems) {
    EXPECT_EQ(reason, fs::path(path).stem() == "nothing" ? "empty" : "broken") << path;
  }
  EXPECT_EQ(result.problems.size(), 15U);
  EXPECT_THAT(home.machine.store().slots(), IsEmpty());
}

TEST_F(ScannerTest, ListsNamesThatAreNotUtf8AndReportsThemByTheirBytes) {
  const std::string name = "caf\xE9";
  write_file(at(name + ".mp3"), "x");
  copy_sample(hearth::testing::first_photo, at(name) / (name + ".jpg"));
  ScanDriver home({root()});
  EXPECT_THAT(home.scan().problems,
              UnorderedElementsAre(Pair(root() + "/" + name + ".mp3", "broken")));
  EXPECT_EQ(home.item(root(), name).value().title, "café");
  EXPECT_EQ(home.item(root(), name + "/" + name + ".jpg").value().title, "café");
}

TEST_F(ScannerTest, ProbesAgainWhatAnOlderProberRead) {
  copy_sample(dawn_mp3, at("a.mp3"));
  copy_sample(summer_flac, at("b.flac"));
  ScanDriver home({root()});
  home.scan();
  auto entry = home.machine.find(item_id_of(root(), "a.mp3")).value();
  entry.item.version = ItemVersion{{7}};
  entry.item.added_at_ms = 7;
  const auto expected = entry.item;
  entry.item.details = {};
  entry.probe_version = 0;
  home.machine.apply(ItemChanged{entry});
  const auto flac = home.machine.find(item_id_of(root(), "b.flac")).value();
  ScanBatch batch;
  batch.broken.push_back(
      {{root(), "b.flac", false, flac.item.size, flac.mtime_ns, flac.inode, flac.disk}, 0});
  for (const auto& event : home.machine.decide(batch, {}).events) {
    home.machine.apply(event);
  }

  EXPECT_EQ(home.scan().added, 1U);
  EXPECT_EQ(home.item(root(), "a.mp3"), expected);
  EXPECT_THAT(home.machine.store().rejected(), IsEmpty());
}

TEST_F(ScannerTest, ReportsWhatMayNotBeReadAndServesTheRest) {
  copy_sample(dawn_mp3, at("a.mp3"));
  copy_sample(dawn_mp3, at("locked.mp3"));
  copy_sample(dawn_mp3, at("folder/b.mp3"));
  fs::permissions(at("locked.mp3"), fs::perms::none);
  fs::permissions(at("folder"), fs::perms::none);

  hearth::testing::PowerlessRoot powerless;  // Root reads everything, unless it gives that up.
  const auto result = ScanDriver({root()}).scan();
  fs::permissions(at("folder"), fs::perms::owner_all);
  EXPECT_EQ(result.added, 1U);
  EXPECT_THAT(result.problems, UnorderedElementsAre(Pair(at("locked.mp3"), "unreadable"),
                                                    Pair(at("folder"), "unreadable")));
}

TEST_F(ScannerTest, AMediaFolderThatIsNotThereKeepsItsItems) {
  copy_sample(dawn_mp3, at("library/a.mp3"));
  const auto library = at("library").string();
  ScanDriver home({library});
  EXPECT_EQ(home.scan().added, 1U);
  fs::rename(at("library"), at("unplugged"));

  const auto away = home.scan();
  EXPECT_EQ(away.removed, 0U);
  EXPECT_THAT(away.problems, UnorderedElementsAre(Pair(library, "unreadable")));
  EXPECT_NE(home.item(library, "a.mp3"), std::nullopt);

  fs::rename(at("unplugged"), at("library"));
  EXPECT_EQ(home.scan().added, 0U);
}

TEST_F(ScannerTest, AFolderThatMayNotBeReadKeepsItsItems) {
  copy_sample(dawn_mp3, at("a.mp3"));
  copy_sample(dawn_mp3, at("folder/below/b.mp3"));
  hearth::testing::PowerlessRoot powerless;  // Root reads everything, unless it gives that up.
  ScanDriver home({root()});
  EXPECT_EQ(home.scan().added, 2U);

  fs::permissions(at("folder"), fs::perms::none);
  fs::remove(at("a.mp3"));
  EXPECT_EQ(home.scan().removed, 1U);
  fs::permissions(at("folder"), fs::perms::owner_all);
  EXPECT_NE(home.item(root(), "folder/below/b.mp3"), std::nullopt);
  EXPECT_NE(home.item(root(), "folder/below"), std::nullopt);
  EXPECT_EQ(home.item(root(), "a.mp3"), std::nullopt);

  fs::remove_all(at("folder"));
  EXPECT_EQ(home.scan().removed, 1U);
}

TEST_F(ScannerTest, TellsAddedChangedAndRemovedFiles) {
  copy_sample(dawn_mp3, at("a.mp3"));
  copy_sample(dawn_mp3, at("b.mp3"));
  ScanDriver home({root()});
  EXPECT_EQ(home.scan().added, 2U);

  copy_sample(summer_flac, at("c/c.flac"));
  fs::remove(at("a.mp3"));
  fs::last_write_time(at("b.mp3"), fs::file_time_type::clock::now() - std::chrono::hours(1));
  const auto result = home.scan();
  EXPECT_EQ(result.added, 1U);
  EXPECT_EQ(result.changed, 1U);
  EXPECT_EQ(result.removed, 1U);
  EXPECT_EQ(home.machine.look_up(item_id_of(root(), "a.mp3")).error().code, ErrorCode::item_gone);
}

/// Names of the files under a folder that anybody opens.
class OpenWatch {
 public:
  explicit OpenWatch(const fs::path& root) : watch_(::inotify_init1(IN_NONBLOCK | IN_CLOEXEC)) {
    add(root);
    for (const auto& entry : fs::recursive_directory_iterator(root)) {
      if (entry.is_directory()) {
        add(entry.path());
      }
    }
  }
  std::vector<std::string> opened() {
    std::vector<std::string> names;
    alignas(inotify_event) char events[65536];
    for (ssize_t got = 0; (got = ::read(watch_.get(), events, sizeof events)) > 0;) {
      for (ssize_t i = 0; i < got;) {
        const auto* event = reinterpret_cast<const inotify_event*>(events + i);
        if ((event->mask & IN_ISDIR) == 0) {
          names.emplace_back(event->len > 0 ? event->name : "");
        }
        i += static_cast<ssize_t>(sizeof *event + event->len);
      }
    }
    return names;
  }

 private:
  void add(const fs::path& folder) {
    EXPECT_GE(::inotify_add_watch(watch_.get(), folder.c_str(), IN_OPEN), 0);
  }
  UniqueFd watch_;
};

TEST_F(ScannerTest, OpensNothingThatDidNotChange) {
  copy_sample(dawn_mp3, at("a/a.mp3"));
  copy_sample(summer_flac, at("b/b.flac"));
  copy_sample(hearth::testing::first_photo, at("b/c.jpg"));
  write_file(at("b/broken.mp3"), "no music");
  CatalogueSnapshot before;
  {
    ScanDriver home({root()});
    OpenWatch watch(folder_.path());
    home.scan();
    EXPECT_EQ(watch.opened().size(), 4U);
    EXPECT_EQ(home.scan().problems.size(), 1U);
    EXPECT_THAT(watch.opened(), IsEmpty());
    before = home.machine.snapshot();
  }
  ScanDriver restarted({root()});
  restarted.machine.restore(before);
  OpenWatch watch(folder_.path());
  const auto result = restarted.scan();
  EXPECT_THAT(watch.opened(), IsEmpty());
  EXPECT_EQ(result.added + result.changed + result.removed, 0U);
  EXPECT_EQ(result.batches, 0U);
  EXPECT_THAT(result.problems, UnorderedElementsAre(Pair(at("b/broken.mp3"), "broken")));
}

TEST_F(ScannerTest, NoticesAFolderCoverWithoutOpeningTheMediaBesideIt) {
  copy_sample(summer_flac, at("b.flac"));
  copy_sample(dawn_mp3, at("a.mp3"));
  ScanDriver home({root()});
  home.scan();
  EXPECT_EQ(home.item(root(), "b.flac")->art_extension, "");
  EXPECT_EQ(home.item(root(), "a.mp3")->art_extension, "jpg") << "inside the file";

  copy_sample(hearth::testing::summer_cover, at("Folder.JPG"));
  OpenWatch watch(folder_.path());
  const auto result = home.scan();
  EXPECT_EQ(watch.opened(), std::vector<std::string>{"Folder.JPG"});
  EXPECT_EQ(result.changed, 1U);
  EXPECT_EQ(home.machine.find(item_id_of(root(), "b.flac"))->art_path, "Folder.JPG");
  EXPECT_EQ(home.item(root(), "b.flac")->art_extension, "jpg");
  EXPECT_EQ(home.machine.find(item_id_of(root(), "a.mp3"))->art_path, "");

  fs::remove(at("Folder.JPG"));
  EXPECT_EQ(home.scan().changed, 1U);
  EXPECT_EQ(home.item(root(), "b.flac")->art_extension, "");
}

TEST_F(ScannerTest, ABigLibraryComesInBatchesOneAtATime) {
  for (int i = 0; i < 300; ++i) {
    copy_sample(hearth::testing::first_photo, at("p" + std::to_string(i) + ".jpg"));
  }
  ScanDriver home({root()});
  const auto result = home.scan();
  EXPECT_EQ(result.added, 300U);
  EXPECT_GE(result.batches, 2U);
}

TEST_F(ScannerTest, ASlashAtTheEndOfAMediaFolderMakesNoOtherLibrary) {
  copy_sample(dawn_mp3, at("a.mp3"));
  ScanDriver home({root() + "/"});
  EXPECT_EQ(home.scan().added, 1U);
  EXPECT_NE(home.item(root(), "a.mp3"), std::nullopt);
}

TEST_F(ScannerTest, SeveralMediaFoldersAreContainers) {
  copy_sample(dawn_mp3, at("one/a.mp3"));
  copy_sample(dawn_mp3, at("two/a.mp3"));
  ScanDriver home({at("one").string(), at("two").string()});
  EXPECT_EQ(home.scan().added, 2U);
  EXPECT_EQ(home.item(at("two").string(), "")->title, "two");
  EXPECT_EQ(home.machine.store().slots().size(), 4U);
}

// ---- probe workers that fail ----

class BadWorkerTest : public ScannerTest, public ::testing::WithParamInterface<const char*> {};

TEST_P(BadWorkerTest, CostsOneFileAndNotTheRun) {
  copy_sample(dawn_mp3, at("a.mp3"));
  copy_sample(summer_flac, at("b.flac"));
  for (int i = 0; i < 20; ++i) {
    copy_sample(dawn_mp3, at("c" + std::to_string(i) + ".mp3"));
  }
  ScanDriver home({root()}, probe_helper(GetParam(), Millis{1500}));
  const auto result = home.scan();
  EXPECT_EQ(result.added, 21U);
  EXPECT_THAT(result.problems, UnorderedElementsAre(Pair(at("b.flac"), "broken")));
}

INSTANTIATE_TEST_SUITE_P(Scanner, BadWorkerTest,
                         ::testing::Values("crash", "spin", "oversized", "nonsense"),
                         [](const auto& mood) { return std::string(mood.param); });

TEST_F(ScannerTest, WaitingDoesNotUseUpTheTimeOfAFile) {
  copy_sample(dawn_mp3, at("a.mp3"));
  EXPECT_EQ(ScanDriver({root()}, probe_helper("slow", Millis{1500})).scan().added, 1U);
}

TEST_F(ScannerTest, AFileWhoseWorkerStallsIsNotCalledBroken) {
  copy_sample(summer_flac, at("b.flac"));
  auto options = probe_helper("hang");
  options.stall_max = Millis{1};
  EXPECT_THAT(ScanDriver({root()}, options).scan().problems,
              UnorderedElementsAre(Pair(at("b.flac"), "unreadable")));
}

TEST_F(ScannerTest, StopsAtOnceInTheMiddleOfARun) {
  copy_sample(dawn_mp3, at("a.mp3"));
  copy_sample(summer_flac, at("b.flac"));
  auto options = probe_helper("hang", std::chrono::hours(1));
  options.stall_max = options.timeout;
  ScanDriver home({root()}, options);
  home.start();
  static_cast<void>(home.take_batch());  // The other file hangs for an hour.
  const auto pids = home.scanner().worker_pids();
  home.stop();
  for (const int pid : pids) {
    // A worker that is slow to die is reaped in the background.
    const auto deadline = std::chrono::steady_clock::now() + suite::patience();
    while (pid > 0 && ::kill(pid, 0) == 0 && std::chrono::steady_clock::now() < deadline) {
      ::poll(nullptr, 0, 10);
    }
    EXPECT_TRUE(pid < 0 || ::kill(pid, 0) == -1) << "a worker outlived its scanner";
  }
}

TEST_F(ScannerTest, ANewOrderEndsTheRunThatGoesOn) {
  copy_sample(dawn_mp3, at("a.mp3"));
  ScanDriver home({root()});
  home.start();
  static_cast<void>(home.take_batch());  // Never confirmed: that run waits for ever.
  EXPECT_EQ(home.scan().added, 1U);
}

TEST_F(ScannerTest, WithoutAWorkerToStartNothingIsLost) {
  copy_sample(dawn_mp3, at("a.mp3"));
  ScanDriver home({root()}, {{"/nowhere/worker"}, Millis{5000}});
  const auto result = home.scan();
  EXPECT_EQ(result.added, 0U);
  EXPECT_EQ(result.problems.size(), 1U);
}

}  // namespace
}  // namespace hearth::home
