// How a command comes by the log of a directory that runs.

#include "nodes/common/process/log_copy.hpp"

#include "nodes/common/process/node_options.hpp"
#include "nodes/common/process/operator_socket.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <memory>
#include <utility>

namespace hearth::cli {
namespace {

namespace fs = std::filesystem;

/// A directory that does nothing but copy its log, which is empty.
class LogCopyTest : public ::testing::Test {
 protected:
  void SetUp() override { ASSERT_TRUE(init_node_folder(data_, "directory")); }
  void run() {
    auto served = OperatorSocket::serve(
        data_, {[](const replication::OperatorRequest&) {}, [this] { return copy(); }});
    ASSERT_TRUE(served) << served.error().detail;
    socket_ = std::move(served.value());
  }
  ErrorCode refusal() const {
    const auto copy = LogCopy::order(data_);
    return copy ? ErrorCode::none : copy.error().code;
  }
  bool is_there() const { return fs::exists(LogCopy::path_in(data_)); }

  test::TempFolder folder_;
  fs::path data_ = folder_.path() / "directory";
  ErrorCode failure_ = ErrorCode::none;

 private:
  Result<void> copy() const {
    fs::copy(data_ / "log", LogCopy::path_in(data_));
    return failure_ == ErrorCode::none ? Result<void>() : Error{failure_, ""};
  }

  std::unique_ptr<OperatorSocket> socket_;
};

TEST_F(LogCopyTest, IsThereForAsLongAsItIsRead) {
  run();
  {
    const auto copy = LogCopy::order(data_);
    ASSERT_TRUE(copy) << copy.error().detail;
    EXPECT_EQ(copy.value()->log().last_batch(), 0U);
    EXPECT_EQ(refusal(), ErrorCode::in_use) << "one at a time";
    LogCopy::clear_left_over(data_);
    EXPECT_TRUE(is_there()) << "it is in use";
  }
  EXPECT_FALSE(is_there());
}

TEST_F(LogCopyTest, TakesThePlaceOfWhatAKilledCommandLeft) {
  fs::create_directories(LogCopy::path_in(data_) / "anything");
  run();
  EXPECT_EQ(refusal(), ErrorCode::none);
  fs::create_directories(LogCopy::path_in(data_) / "anything");
  LogCopy::clear_left_over(data_);
  EXPECT_FALSE(is_there());
}

TEST_F(LogCopyTest, ClearsWhatTheDirectoryHadOnlyBegun) {
  const auto begun = LogCopy::path_in(data_).string() + ".tmp";
  fs::create_directories(begun);
  LogCopy::clear_left_over(data_);
  EXPECT_FALSE(fs::exists(begun));
  fs::create_directories(begun);
  run();
  EXPECT_EQ(refusal(), ErrorCode::none);
  EXPECT_FALSE(fs::exists(begun));
}

TEST_F(LogCopyTest, LeavesNothingWhereItFails) {
  EXPECT_EQ(refusal(), ErrorCode::unreachable) << "nobody runs";
  failure_ = ErrorCode::disk_full;
  run();
  EXPECT_EQ(refusal(), ErrorCode::disk_full);
  EXPECT_FALSE(is_there());
}

}  // namespace
}  // namespace hearth::cli
