#include "nodes/home/local/tile_preparer.hpp"

#include "nodes/home/scan/media_file.hpp"
#include "tests/support/media_samples.hpp"
#include "tests/support/scan_driver.hpp"
#include "tests/support/suite.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <array>
#include <filesystem>
#include <fstream>
#include <future>
#include <string>
#include <sys/inotify.h>
#include <sys/stat.h>
#include <unistd.h>
#include <vector>

namespace hearth::home {
namespace tile_preparer_test {
namespace {

namespace fs = std::filesystem;
using Names = std::vector<std::string>;

class TilePreparerTest : public ::testing::Test {
 protected:
  TilePreparerTest() { fs::create_directory(media_); }

  /// Writes a photo, and returns what a scan says of it.
  FileProbed photo(const std::string& name, std::optional<std::int64_t> taken_at_s) {
    hearth::testing::copy_sample(hearth::testing::first_photo, media_ / name);
    struct stat status {};
    EXPECT_EQ(::stat((media_ / name).c_str(), &status), 0);
    const auto file = identity_of(status);
    FileProbed probed;
    probed.file = {media_, name, false, file.size, file.mtime_ns, file.inode};
    probed.item.kind = ItemKind::image;
    probed.item.mime = "image/jpeg";
    probed.item.taken_at_s = taken_at_s;
    return probed;
  }

  /// Returns the files that are opened after a scan has found `photos`, until the preparer is done.
  Names opened_after_scan(std::vector<FileProbed> photos, std::uint64_t cache_bytes = 1U << 20U) {
    if (!content_) {
      content_.emplace(hearth::testing::probe_helper(), ContentOptions{cache_, cache_bytes});
    }
    const UniqueFd watch(::inotify_init1(IN_NONBLOCK | IN_CLOEXEC));
    EXPECT_GE(::inotify_add_watch(watch.get(), media_.c_str(), IN_OPEN), 0);
    TilePreparer preparer(*content_, options_);
    preparer.take(ScanBatch{1, std::move(photos), {}, {}, {}});
    ScanFinished finished;
    finished.run = 1;
    preparer.take(finished);
    EXPECT_TRUE(preparer.wait_until_done(suite::patience()));
    return names_in(watch);
  }

  static Names names_in(const UniqueFd& watch) {
    alignas(inotify_event) std::array<char, 4096> events{};
    const auto size = ::read(watch.get(), events.data(), events.size());
    Names names;
    for (ssize_t at = 0; at < size;) {
      const auto* event = reinterpret_cast<const inotify_event*>(events.data() + at);
      if (event->len != 0) {
        names.emplace_back(event->name);
      }
      at += static_cast<ssize_t>(sizeof(inotify_event) + event->len);
    }
    return names;
  }

  /// Opens a file as a player does. It stays open as long as the result is kept.
  Result<OpenedContent> stream(const FileSeen& file) {
    content_.emplace(hearth::testing::probe_helper(), ContentOptions{cache_});
    const auto opened = std::make_shared<std::promise<Result<OpenedContent>>>();
    ContentOrder order;
    order.source = {file.folder, file.path, file.size, file.mtime_ns, file.inode};
    order.done = [opened](Result<OpenedContent> content) { opened->set_value(std::move(content)); };
    const auto wanted = content_->open(std::move(order));
    return opened->get_future().get();
  }

  void add_battery(const std::string& scope, const std::string& status) const {
    const auto folder = options_.power_supplies / (scope + status);
    fs::create_directories(folder);
    std::ofstream(folder / "scope") << scope << '\n';
    std::ofstream(folder / "status") << status << '\n';
  }

  [[nodiscard]] std::ptrdiff_t tiles() const {
    std::error_code missing;
    return std::distance(fs::directory_iterator(cache_, missing), {});
  }

  test::TempFolder temp_;
  fs::path media_ = temp_.path() / "media";
  fs::path cache_ = temp_.path() / "cache";
  PreparingOptions options_{3, Millis{1}, suite::patience(), temp_.path() / "power"};
  std::optional<ContentOpener> content_;
};

TEST_F(TilePreparerTest, PreparesOnlyTheNewestPhotosAndTheNewestFirst) {
  EXPECT_EQ(opened_after_scan({photo("b.jpg", 2), photo("d.jpg", 4), photo("a.jpg", 1),
                               photo("cover.jpg", {}), photo("c.jpg", 3)}),
            (Names{"d.jpg", "c.jpg", "b.jpg"}));
  EXPECT_EQ(tiles(), 3);
}

TEST_F(TilePreparerTest, OpensNoFileThatTheScanHasNotRead) {
  auto moved = photo("moved.jpg", 1);
  moved.moved_from = ItemId{{1}};
  EXPECT_EQ(opened_after_scan({moved, photo("new.jpg", 2)}), Names{"new.jpg"});
}

TEST_F(TilePreparerTest, LeavesADiskAloneThatMayHaveGoneToSleep) {
  options_.awake_for = Millis{0};
  EXPECT_EQ(opened_after_scan({photo("a.jpg", 1)}), Names{});
}

TEST_F(TilePreparerTest, DoesNothingOnTheComputersBattery) {
  add_battery("System", "Charging");
  add_battery("Device", "Discharging");
  EXPECT_EQ(opened_after_scan({photo("a.jpg", 1)}), Names{"a.jpg"});
  add_battery("System", "Discharging");
  EXPECT_EQ(opened_after_scan({photo("b.jpg", 2)}), Names{});
}

TEST_F(TilePreparerTest, YieldsToAStreamUntilItGivesUp) {
  {
    const auto playing = stream(photo("played.jpg", 1).file);
    ASSERT_TRUE(playing);
    options_.awake_for = Millis{200};
    EXPECT_EQ(opened_after_scan({photo("a.jpg", 1)}), Names{});
  }
  options_.awake_for = suite::patience();
  EXPECT_EQ(opened_after_scan({photo("b.jpg", 2)}), Names{"b.jpg"});
}

TEST_F(TilePreparerTest, StopsWhenTheCacheIsFull) {
  constexpr std::uint64_t cache_bytes = 96U << 10U;
  options_.tiles_max = 50;
  std::vector<FileProbed> photos;
  photos.reserve(options_.tiles_max);
  for (int day = 0; day < 50; ++day) {
    photos.push_back(photo(std::to_string(day) + ".jpg", day));
  }
  opened_after_scan(photos, cache_bytes);
  const auto kept = tiles();
  EXPECT_GT(kept, 0);
  EXPECT_LE(kept, 24);
  const std::vector<fs::path> before(fs::directory_iterator(cache_), {});
  opened_after_scan({photo("later.jpg", 99)});
  EXPECT_EQ(std::vector<fs::path>(fs::directory_iterator(cache_), {}), before);
}

}  // namespace
}  // namespace tile_preparer_test
}  // namespace hearth::home
