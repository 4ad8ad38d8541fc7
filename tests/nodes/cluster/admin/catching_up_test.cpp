// Which directory may export: one that has all that was acknowledged.

#include "nodes/cluster/admin/catching_up.hpp"

#include "nodes/common/process/operator_socket.hpp"
#include "tests/actors/replication/survey_samples.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <memory>
#include <utility>

namespace hearth::cli::exports {
namespace {

using replication::testing::SurveySample;
using replication::testing::voter;

/// A directory that applies one entry more each time that it is asked.
class Slow {
 public:
  explicit Slow(SurveySample sample) : sample_(std::move(sample)) {
    auto served =
        OperatorSocket::serve(folder_.path(), {[this](const replication::OperatorRequest& request) {
                                                 ++asked_;
                                                 ++sample_.replica(1).applied;
                                                 socket_->answer({request.id, {sample_.survey()}});
                                               },
                                               [] { return Result<void>(); }});
    EXPECT_TRUE(served) << served.error().detail;
    socket_ = std::move(served.value());
  }
  Result<void> catch_up() const {
    return exports::catch_up(ClusterClient::find(folder_.path()).value());
  }
  int asked() const { return asked_; }

 private:
  test::TempFolder folder_;
  SurveySample sample_;
  int asked_ = 0;
  std::unique_ptr<OperatorSocket> socket_;
};

TEST(CatchingUp, WaitsForWhatTheLeaderHad) {
  SurveySample sample(3, {voter(1), voter(2), voter(3)});
  sample.replica(1).applied = 97;  // of 100
  const Slow directory(sample);
  const auto done = directory.catch_up();
  EXPECT_TRUE(done) << done.error().detail;
  EXPECT_EQ(directory.asked(), 3);
}

TEST(CatchingUp, IsInVainWithoutAMajority) {
  SurveySample sample(3, {voter(1), voter(2), voter(3)});
  sample.kill(2);
  sample.kill(3);
  const auto done = Slow(sample).catch_up();
  ASSERT_FALSE(done);
  EXPECT_EQ(done.error().code, ErrorCode::no_quorum);
}

}  // namespace
}  // namespace hearth::cli::exports
