// Files that appear when they are whole, in folders where others may write.

#include "nodes/cli/library/output_file.hpp"

#include "nodes/common/support/files/files.hpp"
#include "tests/support/log_helpers.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <string>
#include <string_view>
#include <sys/stat.h>

namespace hearth::cli {
namespace {

namespace fs = std::filesystem;

class OutputFileTest : public ::testing::Test {
 protected:
  void SetUp() override { ASSERT_TRUE(write_file(own_, std::string_view("own"), 0600)); }
  static std::string text(const fs::path& path) { return test::text(read_file(path, 64).value()); }
  static void write(Result<OutputFile> file) {
    ASSERT_TRUE(file) << file.error().detail;
    ASSERT_TRUE(file.value().write(test::bytes("new")));
    ASSERT_TRUE(file.value().finish());
  }

  test::TempFolder folder_;
  fs::path own_ = folder_.path() / "own";
  fs::path path_ = folder_.path() / "file";
};

TEST_F(OutputFileTest, WritesIntoNothingThatALinkNames) {
  for (const auto& make : {OutputFile::create, OutputFile::replace}) {
    fs::remove(path_);
    fs::create_symlink(own_, path_.string() + ".part");
    write(make(path_));
    EXPECT_EQ(text(own_), "own");
    EXPECT_EQ(text(path_), "new");
    EXPECT_FALSE(fs::is_symlink(path_));
  }
}

TEST_F(OutputFileTest, TakesThePlaceOfAPipeAndOfALinkToADevice) {
  ASSERT_EQ(::mkfifo(path_.c_str(), 0600), 0);
  write(OutputFile::replace(path_));  // Would wait for a reader.
  EXPECT_EQ(text(path_), "new");
  fs::remove(path_);
  fs::create_symlink("/dev/null", path_);
  write(OutputFile::replace(path_));
  EXPECT_EQ(text(path_), "new");
}

TEST_F(OutputFileTest, WritesToADeviceWhereThatIsMeant) {
  fs::create_symlink("/dev/null", path_);
  write(OutputFile::create(path_));
  EXPECT_TRUE(fs::is_symlink(path_));
}

}  // namespace
}  // namespace hearth::cli
