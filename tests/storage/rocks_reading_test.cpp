// Logs that are only read: beside their writer, after damage, and to build a new one.

#include "storage/rocks_event_log.hpp"
#include "storage/rocks_log_builder.hpp"
#include "tests/support/log_helpers.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <atomic>
#include <filesystem>
#include <fstream>
#include <memory>
#include <string>
#include <thread>
#include <utility>

namespace hearth::storage {
namespace {

class RocksReading : public ::testing::Test {
 protected:
  void SetUp() override {
    ASSERT_TRUE(RocksEventLog::create(options(LogAccess::write)));
    reopen();
  }
  [[nodiscard]] RocksOptions options(LogAccess access, const char* name = "log") const {
    return {.folder = (folder_.path() / name).string(),
            .write_buffer_bytes = std::size_t{64} << 10U,
            .access = access};
  }
  Result<std::unique_ptr<RocksEventLog>> open(LogAccess access, const char* name = "log") {
    return RocksEventLog::open(options(access, name), other_engine_);
  }
  void reopen() {
    log_.reset();
    log_ = std::move(RocksEventLog::open(options(LogAccess::write), engine_).value());
  }
  void write(std::uint64_t stream, const std::string& record) {
    const auto last = log_->last_sequence(StreamId{stream}).value();
    ASSERT_TRUE(test::commit(*log_, engine_, {test::append(stream, last, {record})}));
  }

  test::TempFolder folder_;
  test::SteppedEngine engine_;
  test::SteppedEngine other_engine_;
  std::unique_ptr<RocksEventLog> log_;
};

TEST_F(RocksReading, SeesAllThatWasAcknowledgedWhileTheWriterFlushesAndCompacts) {
  std::atomic<BatchNumber> acked = 0;
  constexpr BatchNumber batches = 400;
  const std::jthread writer([&] {
    for (; acked < batches; ++acked) {
      write(1, std::string(8000, 'x'));
    }
  });
  for (BatchNumber before = 0; before < batches;) {
    before = acked;
    const auto read = open(LogAccess::read);
    if (!read) {
      ASSERT_EQ(read.error().code, ErrorCode::overloaded) << read.error().detail;
      ASSERT_LT(before, batches);
      continue;
    }
    EXPECT_GE(read.value()->last_batch(), before);
    EXPECT_EQ(test::replayed(*read.value(), 1).size(), read.value()->last_batch());
  }
}

TEST_F(RocksReading, DiscardsCommits) {
  write(1, "a");
  const auto read = open(LogAccess::read);
  ASSERT_TRUE(read);
  EXPECT_TRUE(test::commit(*read.value(), other_engine_, {test::append(1, 1, {"b"})}));
  reopen();
  EXPECT_EQ(test::replayed(*log_, 1), (test::Records{{1, "a"}}));
}

TEST_F(RocksReading, ANewLogIsBuiltFromOneStreamOfALogWithoutItsMark) {
  write(1, "a");
  write(2, "b");
  log_.reset();
  std::filesystem::remove(folder_.path() / "log" / "acked");
  EXPECT_EQ(open(LogAccess::read).error().code, ErrorCode::log_corrupt);
  const auto damaged = open(LogAccess::salvage);
  ASSERT_TRUE(damaged);
  {
    const auto builder = std::move(LogBuilder::create(options(LogAccess::write, "new")).value());
    ASSERT_TRUE(damaged.value()->visit_stored(StreamId{2}, [&](auto key, BytesView value) {
      EXPECT_EQ(test::code_of(builder->put(std::string(key) + "x", value)), ErrorCode::log_corrupt);
      return builder->put(key, value);
    }));
    ASSERT_TRUE(builder->finish(7));
  }
  const auto built = open(LogAccess::write, "new");
  ASSERT_TRUE(built);
  EXPECT_EQ(built.value()->last_batch(), 7U);
  EXPECT_EQ(test::replayed(*built.value(), 1), test::Records{});
  EXPECT_EQ(test::replayed(*built.value(), 2), (test::Records{{1, "b"}}));
}

TEST_F(RocksReading, NoDamagedByteOfTheManifestHidesABatch) {
  write(1, "in a table");
  reopen();
  write(2, "in the write-ahead log");
  log_.reset();
  std::string name;
  std::ifstream(folder_.path() / "log" / "CURRENT") >> name;
  const auto manifest = folder_.path() / "log" / name;
  const auto flip = [&manifest](std::streamoff at) {
    std::fstream file(manifest, std::ios::in | std::ios::out | std::ios::binary);
    const auto byte = file.seekg(at).get();
    file.seekp(at).put(static_cast<char>(byte ^ 0x10));
  };
  const auto size = static_cast<std::streamoff>(std::filesystem::file_size(manifest));
  ASSERT_GT(size, 0);
  for (std::streamoff at = 0; at < size; ++at) {
    flip(at);
    if (const auto read = open(LogAccess::read)) {
      EXPECT_EQ(test::replayed(*read.value(), 1).size(), 1U) << "byte " << at;
    }
    flip(at);
  }
}

}  // namespace
}  // namespace hearth::storage
