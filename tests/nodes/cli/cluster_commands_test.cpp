// What `hearth cluster` does, through a real socket, with a directory that has no others.

#include "messages/envelope/codec.hpp"
#include "nodes/cli/cluster_text.hpp"
#include "nodes/cluster/admin/cluster_client.hpp"
#include "nodes/cluster/admin/member_change.hpp"
#include "nodes/cluster/admin/service_findings.hpp"
#include "nodes/common/process/operator_socket.hpp"
#include "nodes/common/support/network/order_socket.hpp"
#include "tests/actors/replication/survey_samples.hpp"
#include "tests/support/suite.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <random>
#include <sys/stat.h>
#include <utility>

namespace hearth::cli {
namespace {

using namespace replication;           // NOLINT(google-build-using-namespace)
using namespace replication::testing;  // NOLINT(google-build-using-namespace)

/// Answers as the leader of groups would in which all goes well, on the socket's thread. They all
/// begin alike.
class Leader {
 public:
  explicit Leader(SurveySample sample) : first_(sample.survey()) {
    auto served = OperatorSocket::serve(
        folder_.path(), {[this](OperatorRequest request) { on_request(std::move(request)); },
                         [] { return Result<void>(); }});
    EXPECT_TRUE(served) << served.error().detail;
    socket_ = std::move(served.value());
  }

  [[nodiscard]] std::filesystem::path folder() const { return folder_.path(); }
  [[nodiscard]] const Configuration& members(GroupId group) const {
    return surveys_.at(group).directories.front().replica->members;
  }
  void refuse_next(ErrorCode code) { refusal_ = code; }
  /// There are as many groups as `surveys` has, and each lacks a leader in so many surveys.
  void lack_leaders(std::vector<unsigned> surveys) { leaderless_ = std::move(surveys); }
  [[nodiscard]] const std::vector<unsigned>& leaderless() const { return leaderless_; }

 private:
  void on_request(OperatorRequest request) {
    if (const auto* asked = std::get_if<SurveyGroup>(&request.order.what)) {
      auto survey = survey_of(asked->group);
      if (const auto group = static_cast<std::uint32_t>(asked->group); group < leaderless_.size()) {
        survey.groups = static_cast<std::uint32_t>(leaderless_.size());
        if (leaderless_[group] > 0) {
          --leaderless_[group];
          survey.directories.front().replica->role = RaftRole::follower;
        }
      }
      return socket_->answer({request.id, {survey}});
    }
    if (refusal_ != ErrorCode::none) {
      return socket_->answer({request.id, {Error{std::exchange(refusal_, {}), ""}}});
    }
    const auto& change = std::get<ChangeMembers>(request.order.what);
    auto& leader = *survey_of(change.group).directories.front().replica;
    EXPECT_EQ(change.members_index, leader.members_index);
    EXPECT_EQ(objection_to(leader.members, change.members), "");
    leader.members = change.members;
    leader.members_index = leader.committed = ++leader.last_index;
    leader.followers.clear();
    for (const auto& member : change.members.members) {
      if (member.node != directory_of(1)) {
        leader.followers.push_back({member.node, leader.last_index, 10});
      }
    }
    socket_->answer({request.id, {MembersProposed{leader.members_index}}});
  }

  ClusterSurvey& survey_of(GroupId group) {
    auto& survey = surveys_.try_emplace(group, first_).first->second;
    survey.directories.front().replica->group = group;
    return survey;
  }

  test::TempFolder folder_;
  ClusterSurvey first_;
  std::map<GroupId, ClusterSurvey> surveys_;
  ErrorCode refusal_ = ErrorCode::none;
  std::vector<unsigned> leaderless_;
  std::unique_ptr<OperatorSocket> socket_;
};

const std::vector three{voter(1), voter(2), voter(3)};

TEST(OperatorSocket, IsForItsUserAlone) {
  const Leader leader(SurveySample(3, three));
  struct stat status {};
  ASSERT_EQ(::stat((leader.folder() / OperatorSocket::name).c_str(), &status), 0);
  EXPECT_EQ(status.st_mode & 0777U, 0600U);
}

TEST(OperatorSocket, AnswersNonsenseWithAnError) {
  const Leader leader(SurveySample(3, three));
  const auto said =
      give_order(leader.folder() / OperatorSocket::name, "nonsense", suite::patience());
  ASSERT_TRUE(said) << said.error().detail;
  const auto answer = decode<OperatorAnswer>(
      {reinterpret_cast<const std::uint8_t*>(said.value().data()), said.value().size()});
  ASSERT_TRUE(answer) << answer.error().detail;
  EXPECT_EQ(std::get<Error>(answer.value().what).code, ErrorCode::message_malformed);
}

TEST(ClusterClient, SaysThatNobodyAnswers) {
  const test::TempFolder empty;
  const auto survey = ClusterClient::find(empty.path()).value().survey(GroupId{0});
  ASSERT_FALSE(survey);
  EXPECT_EQ(survey.error().code, ErrorCode::unreachable);
}

/// The number of groups in which `survey_all` finds a leader.
std::ptrdiff_t groups_led(const Leader& leader) {
  const auto surveys = ClusterClient::find(leader.folder()).value().survey_all().value();
  return std::ranges::count_if(surveys,
                               [](const auto& each) { return leader_of(each) != nullptr; });
}

TEST(ClusterClient, WaitsForALeadThatChangesHands) {
  std::mt19937 random(1);
  for (int round = 0; round < 4; ++round) {
    SurveySample sample(3, three);
    if (round % 2 == 1) {
      sample.kill(3);
    }
    std::vector<unsigned> surveys(16);
    for (auto left = 1 + random() % 4; left > 0; --left) {
      ++surveys.at(random() % surveys.size());
    }
    Leader leader(sample);
    leader.lack_leaders(surveys);
    EXPECT_EQ(groups_led(leader), 16) << round;
  }
}

TEST(ClusterClient, ReportsGroupsThatStayWithoutALeaderAfterOneWaitForAll) {
  Leader leader(SurveySample(3, three));
  leader.lack_leaders({0, 100, 100});
  EXPECT_EQ(groups_led(leader), 1);
  EXPECT_EQ(leader.leaderless().back(), 99U);
}

TEST(ClusterClient, DoesNotWaitForALeaderWithoutAMajority) {
  SurveySample sample(3, three);
  sample.kill(2);
  sample.kill(3);
  Leader leader(sample);
  leader.lack_leaders({1});
  EXPECT_EQ(groups_led(leader), 0);
}

TEST(ChangeMembers, ReplacesADirectoryStepByStep) {
  SurveySample sample(4, three);
  sample.kill(3);
  Leader leader(sample);
  const auto client = ClusterClient::find(leader.folder()).value();
  leader.refuse_next(ErrorCode::not_leader);
  std::vector<std::string> told;
  const auto done =
      change_members(client, {GroupId{1}}, {GoalKind::replace, directory_of(4), directory_of(3)},
                     [&told](const std::string& step) { told.push_back(step); });
  ASSERT_TRUE(done) << done.error().detail;
  ASSERT_EQ(told.size(), 3U) << "the refused one is not told again";
  EXPECT_TRUE(told[0].starts_with("group 1: add r4"));
  EXPECT_TRUE(told[1].starts_with("group 1: let r4"));
  EXPECT_TRUE(told[2].starts_with("group 1: remove r3"));
  EXPECT_TRUE(leader.members(GroupId{1}).is_voter(directory_of(4)));
  EXPECT_EQ(leader.members(GroupId{1}).find(directory_of(3)), nullptr);
}

/// While one is sent to the new directory the next one is read; more would keep others waiting.
TEST(ChangeMembers, ChangesTwoGroupsAtATime) {
  Leader leader(SurveySample(4, three));
  const auto client = ClusterClient::find(leader.folder()).value();
  std::vector<std::string> told;
  const auto done = change_members(
      client, {GroupId{0}, GroupId{1}, GroupId{2}}, {GoalKind::add, directory_of(4), {}},
      [&told](const std::string& step) { told.push_back(step.substr(0, step.find(" r4"))); });
  ASSERT_TRUE(done) << done.error().detail;
  EXPECT_EQ(told, (std::vector<std::string>{"group 0: add", "group 1: add", "group 0: let",
                                            "group 1: let", "group 2: add", "group 2: let"}));
  for (const std::uint32_t group : {0U, 1U, 2U}) {
    EXPECT_TRUE(leader.members(GroupId{group}).is_voter(directory_of(4))) << group;
  }
}

TEST(ChangeMembers, EndsWhereTheLeaderSaysThatItIsWrong) {
  Leader leader(SurveySample(4, three));
  const auto client = ClusterClient::find(leader.folder()).value();
  leader.refuse_next(ErrorCode::identity_unknown);
  const auto done = change_members(client, {GroupId{1}}, {GoalKind::add, directory_of(4), {}},
                                   [](const std::string&) {});
  ASSERT_FALSE(done);
  EXPECT_EQ(done.error().code, ErrorCode::identity_unknown);
  EXPECT_FALSE(done.error().detail.empty());
}

TEST(ChangeMembers, GoesOnInTheGroupsThatAreLeft) {
  const auto before = SurveySample(4, three).survey();
  const auto after = SurveySample(4, {voter(1), voter(2), voter(3), voter(4)}).survey();
  const MemberGoal goal{GoalKind::add, directory_of(4), {}};
  const auto left = groups_to_change({after, before, after, before}, goal);
  ASSERT_TRUE(left) << left.error().detail;
  EXPECT_EQ(left.value(), (std::vector{GroupId{1}, GroupId{3}}));
  EXPECT_EQ(groups_to_change({after, after}, goal).error().code, ErrorCode::already_exists);
  const auto unlisted = SurveySample(3, three).survey();  // taken before the new node list came
  EXPECT_FALSE(groups_to_change({unlisted, before}, goal));
}

TEST(ClusterText, IsTheSameForPeopleAndPrograms) {
  SurveySample sample(4, three);
  sample.kill(3);
  const auto weak = sample.survey();
  const auto whole = SurveySample(4, three).survey();
  const ClusterHealth cluster{health_of(whole), health_of(weak)};
  const auto table = status_table(cluster);
  EXPECT_TRUE(
      table.starts_with("2 of 2 groups have a leader; 2 of 3 voters take part, 2 are "
                        "needed, 0 may fail\n"))
      << table;
  EXPECT_NE(table.find("r1 (01010101)              leader     voter         2"), std::string::npos)
      << table;
  EXPECT_NE(table.find("    1 r1 (01010101)                2 of 3"), std::string::npos) << table;
  const auto status = nlohmann::json::parse(status_json(cluster));
  EXPECT_EQ(status["mayFail"], 0);
  EXPECT_EQ(status["directories"].size(), 4U);
  EXPECT_EQ(status["directories"][1]["role"], "follower");
  EXPECT_EQ(status["directories"][3]["member"], false);
  ASSERT_EQ(status["groups"].size(), 2U);
  EXPECT_EQ(status["groups"][1]["leader"], to_text(directory_of(1)));
  EXPECT_EQ(status["groups"][0]["mayFail"], 1);
  EXPECT_EQ(status["groups"][1]["directories"][2]["answers"], false);
  const auto check = nlohmann::json::parse(check_json(cluster));
  EXPECT_EQ(check["healthy"], false);
  EXPECT_EQ(check["findings"].size(), 2U);
  EXPECT_TRUE(check_text(cluster).starts_with("- group 1: ")) << "not in both";
  EXPECT_TRUE(check_text({health_of(weak), health_of(weak)}).starts_with("- 2 of 3 "));
  EXPECT_TRUE(check_text({health_of(whole)}).starts_with("healthy: "));
}

TEST(ClusterText, TellsAboutAClockThatIsFarOff) {
  SurveySample sample(3, three);
  sample.replica(2).clock_ahead = std::chrono::days(730);
  sample.replica(3).clock_ahead = Millis(900);
  const ClusterHealth cluster{health_of(sample.survey()), health_of(sample.survey())};
  const std::string line =
      "the clock of directory r2 (02020202) is 730 days ahead of those of the other nodes: set it "
      "right\n";
  EXPECT_EQ(check_text(cluster), "- " + line);
  EXPECT_NE(status_table(cluster).find("\n" + line), std::string::npos);
  const auto status = nlohmann::json::parse(status_json(cluster));
  EXPECT_EQ(status["directories"][2]["clockAheadMs"], 900);
}

TEST(ClusterText, WidensItsColumnsForALongHost) {
  auto survey = SurveySample(3, three).survey();
  survey.directories.at(0).region = "hearth.example.net";
  const auto table = status_table({health_of(survey)});
  for (const auto* line :
       {"\ndirectory                     role ", "\nhearth.example.net (01010101) leader ",
        "\nr2 (02020202)                 follower ",
        "\ngroup leader                        voters "}) {
    EXPECT_NE(table.find(line), std::string::npos) << table;
  }
}

TEST(ServiceFindings, NamesOnlyTheServerThatWasGivenAStore) {
  directory::ServiceState state;
  for (const int number : {1, 2, 3}) {
    const auto id = directory_of(static_cast<std::uint8_t>(number));
    auto& store = state.directories[id].own.store;
    store.value.assign(1, id.bytes.front());
    store.is_default = number != 2;
    store.text = store.is_default ? "its own folder" : "/mnt/shared";
  }
  state.record.settings.store = state.directories.begin()->second.own.store;
  EXPECT_EQ(service_findings(state).problems,
            std::vector<std::string>{"server 02020202 differs from others in its store: it has "
                                     "/mnt/shared. Give every server the same --store"});
}

TEST(ClusterText, TellsHowFarASnapshotIs) {
  SurveySample sample(3, three);
  sample.replica(3).snapshot_staged = 7;
  sample.replica(3).snapshot_chunks = 90;
  const auto status = nlohmann::json::parse(status_json({health_of(sample.survey())}));
  const auto& joining = status["groups"][0]["directories"][2];
  EXPECT_EQ(joining["snapshotStaged"], 7);
  EXPECT_EQ(joining["snapshotChunks"], 90);
}

}  // namespace
}  // namespace hearth::cli
