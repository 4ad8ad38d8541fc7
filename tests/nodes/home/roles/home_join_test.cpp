#include "nodes/home/roles/home_join.hpp"

#include "nodes/common/settings/node_settings.hpp"
#include "nodes/common/support/config/cluster_file.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/temporary_folder.hpp"
#include "nodes/common/support/files/text_file.hpp"

#include <gtest/gtest.h>

namespace hearth::cli {
namespace {

TEST(JoinHome, MarksTheFolderOnlyAfterItHasEnteredAnAccount) {
  const auto folder = TemporaryFolder::create();
  const auto& data = folder.value().path();
  const Cluster known{"known", {SigningKey{{1}}, SigningKey{{2}}}, {}};
  ASSERT_TRUE(save_cluster(data / "cluster.toml", known));
  Result<void> entered = Error{ErrorCode::pairing_refused, ""};
  const JoinSteps steps{
      data, {{}, fingerprint_of(known.roots), {}}, false, "flags", [&] { return entered; }};
  EXPECT_EQ(join_home(steps).error().code, ErrorCode::pairing_refused);
  EXPECT_TRUE(is_there(data / "invitation"));
  EXPECT_FALSE(is_there(data / joined_file));
  entered = {};
  ASSERT_TRUE(join_home(steps));
  EXPECT_EQ(read_text_file(data / joined_file, 100).value(), "flags");
}

}  // namespace
}  // namespace hearth::cli
