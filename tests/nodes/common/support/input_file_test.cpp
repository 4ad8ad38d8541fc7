// Files that people name, for reading and for writing.

#include "nodes/common/support/config/cluster_file.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/output_target.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <fcntl.h>
#include <filesystem>
#include <string>
#include <unistd.h>

namespace hearth {
namespace {

class NamedFile : public ::testing::Test {
 protected:
  Result<Cluster> cluster_with(const std::string& line) {
    const auto start = "[cluster]\nname = 'demo'\nroots = ['" + std::string(64, 'a') + "']\n";
    EXPECT_TRUE(write_file(path_, start + line, 0600));
    return load_cluster(path_);
  }

  test::TempFolder folder_;
  std::filesystem::path path_ = folder_.path() / "file";
  std::filesystem::path link_ = folder_.path() / "link";
};

TEST_F(NamedFile, ClusterQuotaMeansWhatItSays) {
  for (const std::string amount : {"'500GB'", "'0.5 tb'", "5e11", "500_000_000_000"}) {
    EXPECT_EQ(cluster_with("quota_bytes = " + amount).value().quota_bytes, 500'000'000'000U);
  }
  EXPECT_EQ(cluster_with("quota_bytes = 'none'").value().quota_bytes, 0U);
}

TEST_F(NamedFile, ClusterMistakesAreRefusedWithTheirLine) {
  for (const auto* line : {"quota_bytes = 'much'", "quota_bytes = '0GB'", "quota_bytes = false",
                           "quota_bytes = 0.5", "quota_bytes = -1", "quota_bytes = '10000PB'",
                           "quota = 5", "groups = '64'", "founders = 'a'", "[clutser]"}) {
    const auto cluster = cluster_with(line);
    ASSERT_FALSE(cluster) << line;
    EXPECT_EQ(cluster.error().code, ErrorCode::value_invalid);
    EXPECT_TRUE(cluster.error().detail.starts_with(path_.string() + ":4: ")) << line;
  }
}

TEST_F(NamedFile, IsReadUpToItsLimitExactly) {
  const std::string text(300'000, 'x');
  ASSERT_TRUE(write_file(path_, text, 0600));
  EXPECT_EQ(read_text_file(path_, text.size()).value(), text);
  EXPECT_EQ(read_text_file(path_, text.size() - 1).error().code, ErrorCode::value_invalid);
}

TEST_F(NamedFile, OutputFollowsLinksButNoLoop) {
  std::filesystem::create_symlink("file", link_);
  EXPECT_EQ(find_output_target(link_).value().path, path_);
  std::filesystem::create_symlink("link", path_);
  EXPECT_FALSE(find_output_target(link_));
}

TEST_F(NamedFile, OutputToADescriptorContinuesAtItsOffset) {
  const UniqueFd file(::open(path_.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
  const auto name = "/dev/fd/" + std::to_string(file.get());
  ASSERT_TRUE(write_file(name, std::string("one "), 0600));
  std::filesystem::create_symlink(name, link_);
  ASSERT_EQ(::write(find_output_target(link_).value().stream.get(), "two", 3), 3);
  EXPECT_EQ(read_text_file(path_, 64).value(), "one two");
}

}  // namespace

}  // namespace hearth
