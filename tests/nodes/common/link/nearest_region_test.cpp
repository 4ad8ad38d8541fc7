#include "nodes/common/link/nearest_region.hpp"

#include "nodes/common/link/socket.hpp"
#include "tests/support/link_cluster.hpp"
#include "tests/support/suite.hpp"

#include <gtest/gtest.h>

#include <sys/socket.h>
#include <vector>

namespace hearth {
namespace {

using namespace hearth::testing;

/// A node of its region, which accepts connections until it is filled up.
struct Place {
  Place() { EXPECT_TRUE(listener.ok()) << listener.error().detail; }

  [[nodiscard]] seal::Endpoint endpoint() const {
    return local_endpoint(listener.value().get()).value();
  }
  /// From now on the kernel answers nobody, as if the way there were endless.
  void fall_silent() {
    EXPECT_EQ(::listen(listener.value().get(), 0), 0);
    for (int i = 0; i < 3; ++i) {
      queued.push_back(start_connect(*numeric_address(endpoint())));
    }
  }

  Result<UniqueFd> listener = listen_on("127.0.0.1", 0);
  std::vector<Result<UniqueFd>> queued;
};

/// Directories in eu and us.
seal::NodeList two_regions(const seal::Endpoint& eu, const seal::Endpoint& us) {
  auto list = cluster_list();
  list.nodes.pop_back();
  list.nodes[0].control = {eu};
  list.nodes[1].control = {us};
  return list;
}

TEST(NearestRegion, IsTheOneThatAnswersFirst) {
  Place eu;
  Place us;
  const auto list = two_regions(eu.endpoint(), us.endpoint());
  eu.fall_silent();
  EXPECT_EQ(nearest_region(list, phone.identity.id, suite::patience()), "us");
}

TEST(NearestRegion, LeavesOutWhereNobodyListens) {
  Place eu;
  const auto closed = Place().endpoint();
  EXPECT_EQ(
      nearest_region(two_regions(eu.endpoint(), closed), phone.identity.id, suite::patience()),
      "eu");
  EXPECT_EQ(
      nearest_region(two_regions(closed, eu.endpoint()), phone.identity.id, suite::patience()),
      "us");
}

TEST(NearestRegion, IsNoneWhereNobodyAnswersInTime) {
  Place eu;
  Place us;
  const auto list = two_regions(eu.endpoint(), us.endpoint());
  eu.fall_silent();
  us.fall_silent();
  EXPECT_EQ(nearest_region(list, phone.identity.id, Millis{50}), "");
}

TEST(NearestRegion, IsTheOnlyOneWithoutAsking) {
  auto list = cluster_list();
  list.nodes.edit().erase(list.nodes.begin() +
                          1);  // the rest is in eu, under names that do not exist
  EXPECT_EQ(nearest_region(list, phone.identity.id, Millis{0}), "eu");
}

}  // namespace
}  // namespace hearth
