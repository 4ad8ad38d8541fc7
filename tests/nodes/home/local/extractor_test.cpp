// The order in which pictures are made. An answer is given on the thread that made the picture, so
// a test holds that thread by not returning from the answer.

#include "nodes/home/local/extractor.hpp"

#include "tests/support/media_samples.hpp"
#include "tests/support/scan_driver.hpp"
#include "tests/support/suite.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <condition_variable>
#include <filesystem>
#include <mutex>
#include <string>
#include <sys/stat.h>
#include <vector>

namespace hearth::home {
namespace extractor_test {
namespace {

using Order = std::shared_ptr<const ContentOrder>;
using Names = std::vector<std::string>;

constexpr std::uint64_t ann = 1;
constexpr std::uint64_t bob = 2;

class ExtractorTest : public ::testing::Test {
 protected:
  void TearDown() override {
    release(100);
    extractor_->stop();
    for (const auto* pool : {&disk_.tiles, &disk_.pictures, &disk_.reads}) {
      pool->retire(std::chrono::steady_clock::now() + suite::patience());
    }
  }

  /// Asks for a photo that the catalogue lists with 12 megapixels. Each `side` is another job.
  Order ask(const std::string& name, std::uint64_t asker, std::uint32_t side) {
    const auto path = hearth::testing::media_sample(hearth::testing::first_photo);
    struct stat status {};
    EXPECT_EQ(::stat(path.c_str(), &status), 0);
    const auto file = identity_of(status);
    auto order = std::make_shared<ContentOrder>();
    order->request.rendition = {RenditionFormat::jpeg, side, side};
    order->source = {path.parent_path(), path.filename(), file.size, file.mtime_ns, file.inode};
    order->source.item.kind = ItemKind::image;
    order->source.item.mime = "image/jpeg";
    order->source.item.width = 4000;
    order->source.item.height = 3000;
    order->source.asker = asker;
    order->done = [this, name](const Result<OpenedContent>& opened) {
      std::unique_lock lock(mutex_);
      answered_.push_back(opened ? name : name + " failed");
      changed_.notify_all();
      if (name == "held") {
        changed_.wait(lock, [this] { return releases_ > 0; });
        --releases_;
      }
    };
    extractor_->open(order, FileContent::open(order->source, disk_).value());
    return order;
  }

  /// Occupies both threads for large pictures.
  void hold_threads() {
    orders_ = {ask("held", ann, 3000), ask("held", ann, 3001)};
    ASSERT_EQ(next_answers(2), Names(2, "held"));
  }

  void release(int threads) {
    const std::lock_guard lock(mutex_);
    releases_ += threads;
    changed_.notify_all();
  }

  Names next_answers(std::size_t count) {
    std::unique_lock lock(mutex_);
    changed_.wait_for(lock, suite::patience(), [&] { return answered_.size() >= count; });
    return std::exchange(answered_, {});
  }

  [[nodiscard]] std::ptrdiff_t pictures_made() const {
    return std::distance(std::filesystem::directory_iterator(cache_.path()), {});
  }

  test::TempFolder cache_;
  Disk disk_;
  std::shared_ptr<Extractor> extractor_ = std::make_shared<Extractor>(
      hearth::testing::probe_helper(), ContentOptions{.cache_folder = cache_.path()});
  std::vector<Order> orders_;
  std::mutex mutex_;
  std::condition_variable changed_;
  Names answered_;
  int releases_ = 0;
};

TEST_F(ExtractorTest, ACoverWaitsForNoneOfEightLargePictures) {
  hold_threads();
  for (std::uint32_t side = 2000; side < 2008; ++side) {
    orders_.push_back(ask("large", ann, side));
  }
  orders_.push_back(ask("cover", ann, tile_side));
  EXPECT_EQ(next_answers(1), Names{"cover"});
}

TEST_F(ExtractorTest, PeopleTakeTurns) {
  hold_threads();
  for (std::uint32_t side = 2000; side < 2004; ++side) {
    orders_.push_back(ask("ann", ann, side));
  }
  orders_.push_back(ask("bob", bob, 2004));
  orders_.push_back(ask("bob", bob, 2005));
  release(1);
  EXPECT_EQ(next_answers(6), (Names{"ann", "bob", "ann", "bob", "ann", "ann"}));
}

TEST_F(ExtractorTest, APictureThatTwoWantIsMadeInTheEarlierTurn) {
  hold_threads();
  orders_.push_back(ask("first", ann, 2000));
  orders_.push_back(ask("second", ann, 2001));
  orders_.push_back(ask("both", ann, 2002));
  orders_.push_back(ask("both", bob, 2002));
  release(1);
  EXPECT_EQ(next_answers(4), (Names{"first", "both", "both", "second"}));
}

TEST_F(ExtractorTest, WorkWhoseAskerHasLeftIsDroppedAndCostsNoTurn) {
  hold_threads();
  for (std::uint32_t side = 2000; side < 2008; ++side) {
    ask("dropped", ann, side);
  }
  orders_.push_back(ask("ann", ann, 2008));
  orders_.push_back(ask("bob", bob, 2009));
  release(1);
  EXPECT_EQ(next_answers(2), (Names{"ann", "bob"}));
  EXPECT_EQ(pictures_made(), 4);
}

}  // namespace
}  // namespace extractor_test
}  // namespace hearth::home
