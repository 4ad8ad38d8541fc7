#include "nodes/home/setup/disk_reader.hpp"

#include <gtest/gtest.h>

#include <future>
#include <optional>

namespace hearth::setup {
namespace {

std::future<std::optional<int>> start_read(http::EventLoop& loop, DiskReader& reader,
                                           std::function<int()> work) {
  const auto result = std::make_shared<std::promise<std::optional<int>>>();
  auto future = result->get_future();
  loop.post([&reader, result, read = std::move(work)] {
    reader.read<int>(read, [result](const int* value) {
      result->set_value(value == nullptr ? std::nullopt : std::optional(*value));
    });
  });
  return future;
}

TEST(DiskReader, AHungReadHoldsUpNeitherOthersNorTheEnd) {
  std::promise<int> disk;
  const auto hang = [answer = disk.get_future().share()] { return answer.get(); };
  {
    http::EventLoop loop;
    DiskReader reader(loop, Millis{600'000});
    loop.start();
    const auto hung = start_read(loop, reader, hang);
    EXPECT_EQ(start_read(loop, reader, [] { return 7; }).get(), 7);
    for (std::size_t count = 1; count < DiskReader::threads_max; ++count) {
      start_read(loop, reader, hang);
    }
    EXPECT_EQ(start_read(loop, reader, [] { return 7; }).get(), std::nullopt);
    loop.stop();
  }
  disk.set_value(1);
}

TEST(DiskReader, GivesUpWhenTheTimeIsOver) {
  std::promise<int> disk;
  http::EventLoop loop;
  DiskReader reader(loop, Millis{1});
  loop.start();
  const auto hang = [answer = disk.get_future().share()] { return answer.get(); };
  EXPECT_EQ(start_read(loop, reader, hang).get(), std::nullopt);
  disk.set_value(1);
  loop.stop();
}

}  // namespace
}  // namespace hearth::setup
