#include "actors/fleet/fleet_machine.hpp"

#include "actors/fleet/join_machine.hpp"
#include "actors/fleet/list_changes.hpp"
#include "actors/fleet/member_timing.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/seal/edge_permit.hpp"
#include "messages/seal/join_token.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <deque>
#include <random>
#include <set>

namespace hearth::fleet {
namespace {

using namespace std::chrono_literals;

seal::Identity keys_numbered(std::uint8_t number) {
  return seal::Identity::from_secrets(seal::SecretKey({1, number}), seal::SecretKey({2, number}));
}

const auto root = keys_numbered(1);
const std::array directories{keys_numbered(2), keys_numbered(3), keys_numbered(4)};
const auto hand_made = keys_numbered(5);
const auto client = keys_numbered(6);
const auto member = keys_numbered(7);
const auto token = seal::token_key_of("0123456789abcdef0123456789abcdef");
const Instant dawn = Instant{} + 1h;

Bytes root_signed(std::uint64_t serial = 1, Millis lease = 24h) {
  seal::NodeList list{serial, WallTime(Millis{1'800'000'000'000}), {}, lease};
  for (const auto& each : directories) {
    list.nodes.push_back({each.keys, Role::directory, "eu", {{"directory", 1}}, {}, true});
  }
  list.nodes.push_back({hand_made.keys, Role::super_peer, "eu", {{"fixed", 1}}, {{"fixed", 2}}});
  return seal::sign_node_list(list, root.signing_seed);
}

seal::NodeList list_in(const Bytes& signed_list) {
  return seal::verify_node_list(signed_list, {root.keys.signing}, WallTime{}).value();
}

ChangeFleet request_of(const seal::Identity& who, Action action = Action::add_super_peer,
                       const std::string& host = "new") {
  return {action,
          who.keys,
          seal::prove_member(who, client.id),
          seal::prove_token(token, client.id),
          "eu",
          {{host, 1}},
          {{host, 2}},
          {"homes.test", 443}};
}

PeerUp session_with(const seal::Identity& who, Role role) {
  PeerUp up;
  up.peer.node = who.id;
  up.peer.role = role;
  up.peer.session = 1;
  return up;
}

/// A directory's machine with the list of its link.
class Directory {
 public:
  explicit Directory(const seal::Identity& self, Bytes first = root_signed(),
                     std::optional<OwedProofs> owed = {})
      : signed_list(std::move(first)),
        stored(owed),
        machine({self,
                 {root.keys.signing},
                 [this] { return signed_list; },
                 {{token}},
                 10s,
                 std::move(owed),
                 [this] { return is_overloaded; }}) {
    spread(machine.start(dawn));
  }

  Result<Envelope> answer(const ChangeFleet& request) {
    const auto envelope = pack({{}, {client.id, "joiner"}, {{}, "fleet"}, {}, {}}, request);
    const auto effects =
        machine.step(Delivered{ReplyTo{}, client.id, Role::client, 1, envelope}, dawn);
    spread(effects);
    return effects.replies.at(0).answer;
  }

  ErrorCode ask(const ChangeFleet& request) {
    const auto answered = answer(request);
    return answered ? ErrorCode::none : answered.error().code;
  }

  void hear(const Bytes& other) {
    if (!other.empty() && list_in(other).version() > list().version()) {
      signed_list = other;
      spread(machine.step(NodesListed{list()}, dawn));
    }
  }

  void tick(Millis after) { spread(machine.step(TimerFired{1}, dawn + after)); }
  void meet(const seal::Identity& who, Role role) {
    (void)machine.step(session_with(who, role), dawn);
  }

  [[nodiscard]] seal::NodeList list() const { return list_in(signed_list); }
  [[nodiscard]] bool lists(const seal::Identity& who) const {
    return list().find(who.id) != nullptr;
  }

  Bytes signed_list;
  std::optional<OwedProofs> stored;
  bool is_overloaded = false;
  FleetMachine machine;

 private:
  void spread(const FleetMachine::Effects& effects) {
    for (const auto& news : effects.commands) {
      stored = news.outcome == Outcome::proofs_changed ? news.owed : stored;
      hear(news.signed_list);
    }
  }
};

TEST(FleetMachine, KeepsAMemberInANewListOnlyUntilItsProofIsDue) {
  for (const bool proves : {true, false}) {
    Directory directory(directories[0]);
    directory.meet(member, Role::super_peer);
    directory.meet(directories[1], Role::directory);
    ASSERT_EQ(directory.ask(request_of(member)), ErrorCode::none);
    const auto next = root_signed(2);
    directory.hear(
        keep_members(directory.signed_list, directory.list(), next, list_in(next), directories[1]));
    EXPECT_EQ(seal::root_list_of(directory.signed_list).find(member.id), nullptr);
    directory.tick(1s);
    directory.tick(FleetMachine::proof_timeout);
    EXPECT_TRUE(directory.lists(member));
    if (proves) {
      EXPECT_EQ(directory.ask(request_of(member)), ErrorCode::none);
    }
    directory.tick(FleetMachine::proof_timeout + 1s);
    EXPECT_EQ(directory.list().serial, 2U);
    EXPECT_EQ(directory.lists(member), proves);
  }
}

/// The member joins, and a root's new list keeps it.
void sign_anew(Directory& directory) {
  ASSERT_EQ(directory.ask(request_of(member)), ErrorCode::none);
  const auto next = root_signed(2);
  directory.hear(
      keep_members(directory.signed_list, directory.list(), next, list_in(next), directories[1]));
}

/// Draws restarts, overload, isolation and amendments that lose the member for a moment.
TEST(FleetMachine, EvictsAMemberWithoutAProofAndNeverEarlyOrWithOne) {
  for (unsigned seed = 0; seed < 60; ++seed) {
    std::mt19937 chance(seed);
    std::optional<Directory> directory(std::in_place, directories[0]);
    sign_anew(*directory);
    const bool proves = seed % 2 == 0;
    int healthy_ticks = 0;
    for (int second = 0; second < 70; ++second) {
      const auto event = second < 30 ? chance() % 8 : 8;
      if (event == 0) {
        auto [list, owed] = std::pair(directory->signed_list, directory->stored);
        directory.emplace(directories[0], list, owed);
      }
      const auto with = directory->list();
      const auto amend = [&](const seal::NodeList& list) {
        auto next = list;
        next.revision = directory->list().revision + 1;
        directory->hear(
            seal::amend_node_list(directory->signed_list, next, directories[1]).value());
      };
      if (event == 1) {
        amend(without_members(with, list_in(root_signed(2)), {member.id}).value());
        amend(with);
      }
      if (second == 3 && proves) {
        ASSERT_EQ(directory->ask(request_of(member)), ErrorCode::none);
      }
      directory->meet(member, Role::super_peer);
      directory->meet(directories[1], Role::directory);
      directory->is_overloaded = event == 2;
      if (event == 3) {
        (void)directory->machine.step(PeerDown{directories[1].id, 1}, dawn);
      }
      healthy_ticks = event == 2 || event == 3 ? 0 : healthy_ticks + 1;
      const bool was_listed = directory->lists(member);
      directory->tick(std::chrono::seconds(second));
      ASSERT_TRUE(directory->lists(member) == was_listed || healthy_ticks >= 25) << seed;
    }
    EXPECT_EQ(directory->lists(member), proves) << seed;
  }
}

TEST(FleetMachine, AnIsolatedDirectoryWaitsForProofsOnlyForABoundedTime) {
  Directory directory(directories[0]);
  sign_anew(directory);
  directory.tick(0s);
  directory.tick(FleetMachine::proof_timeout_max - 1s);
  EXPECT_TRUE(directory.lists(member));
  directory.tick(FleetMachine::proof_timeout_max);
  EXPECT_FALSE(directory.lists(member));
}

TEST(FleetMachine, AsksAllMembersIfItStoppedBeforeItStoredWhoOwesAProof) {
  Directory before(directories[0]);
  sign_anew(before);
  const Directory after(directories[0], before.signed_list, OwedProofs{1});
  EXPECT_EQ(after.stored, (OwedProofs{2, {member.id}}));
}

TEST(JoinToken, ProofHasTheBytesItAlwaysHad) {
  EXPECT_EQ(to_text(seal::prove_token(token, NodeId{})),
            "3661c09968ba53594cd1f3c22903d57bc891b60be628e8386691c9ebde777ff2");
}

TEST(FleetMachine, ListsASuperPeerOnceAndLetsItLeaveWithoutAToken) {
  Directory directory(directories[0]);
  EXPECT_EQ(directory.ask(request_of(member)), ErrorCode::none);
  EXPECT_EQ(directory.ask(request_of(member)), ErrorCode::none);
  EXPECT_EQ(directory.list().revision, 1U);
  EXPECT_EQ(directory.list().nodes.back(),
            (seal::ListedNode{member.keys, Role::super_peer, "eu", {{"new", 1}}, {{"new", 2}}}));

  (void)directory.machine.step(AcceptedTokens{}, dawn);
  EXPECT_EQ(directory.ask(request_of(member, Action::remove_super_peer)), ErrorCode::none);
  EXPECT_EQ(directory.list().nodes, list_in(root_signed()).nodes);
  EXPECT_EQ(directory.ask(request_of(member)), ErrorCode::not_allowed);
}

TEST(FleetMachine, RefusesProofsOfAnotherTokenKeyOrClient) {
  Directory directory(directories[0]);
  for (const auto action : {Action::add_super_peer, Action::permit_edge}) {
    std::array requests{request_of(member, action), request_of(member, action),
                        request_of(member, action), request_of(member, action)};
    requests[0].token_proof = seal::prove_token(seal::token_key_of("another"), client.id);
    requests[1].token_proof = seal::prove_token(token, member.id);
    requests[2].key_proof = seal::prove_member(client, client.id);
    requests[3].key_proof = seal::prove_member(member, member.id);
    for (const auto& request : requests) {
      EXPECT_EQ(directory.ask(request), ErrorCode::not_allowed);
    }
  }
  ASSERT_EQ(directory.ask(request_of(member)), ErrorCode::none);
  auto eviction = request_of(client, Action::remove_super_peer);
  eviction.keys = member.keys;
  EXPECT_EQ(directory.ask(eviction), ErrorCode::not_allowed);
  EXPECT_EQ(directory.list().revision, 1U);
}

TEST(FleetMachine, LeavesWhatARootHasListedAlone) {
  Directory directory(directories[0]);
  for (const auto& who : {directories[1], hand_made}) {
    EXPECT_EQ(directory.ask(request_of(who)), ErrorCode::wrong_role);
    EXPECT_EQ(directory.ask(request_of(who, Action::remove_super_peer)), ErrorCode::wrong_role);
  }
  EXPECT_EQ(directory.ask(request_of(member, Action::add_super_peer, "fixed")),
            ErrorCode::already_exists);
  EXPECT_EQ(directory.ask(request_of(member, Action::add_super_peer, "no host")),
            ErrorCode::value_invalid);
  EXPECT_EQ(directory.signed_list, root_signed());

  Directory undelegated(directories[0], root_signed(1, 0ms));
  EXPECT_EQ(undelegated.ask(request_of(member)), ErrorCode::wrong_role);
}

TEST(FleetMachine, GivesAnAddressToASuccessorOnlyWhenItsHolderIsGone) {
  Directory directory(directories[0]);
  const auto successor = keys_numbered(8);
  ASSERT_EQ(directory.ask(request_of(member)), ErrorCode::none);
  directory.meet(member, Role::super_peer);
  EXPECT_EQ(directory.ask(request_of(successor)), ErrorCode::already_exists);
  (void)directory.machine.step(PeerDown{member.id, 1}, dawn);
  EXPECT_EQ(directory.ask(request_of(successor)), ErrorCode::none);
  EXPECT_TRUE(directory.lists(successor));
  EXPECT_FALSE(directory.lists(member));
}

TEST(FleetMachine, StrikesAbsentMembersOnlyWhileItHearsAMajority) {
  Directory directory(directories[0]);
  const auto present = keys_numbered(8);
  ASSERT_EQ(directory.ask(request_of(member)), ErrorCode::none);
  ASSERT_EQ(directory.ask(request_of(present, Action::add_super_peer, "other")), ErrorCode::none);
  directory.meet(present, Role::super_peer);
  directory.tick(0s);
  directory.tick(60s);
  directory.meet(directories[1], Role::directory);
  directory.tick(61s);
  directory.tick(70s);
  EXPECT_TRUE(directory.lists(member));
  directory.tick(71s);
  EXPECT_FALSE(directory.lists(member));
  EXPECT_TRUE(directory.lists(present));
  EXPECT_TRUE(directory.lists(hand_made));
}

TEST(FleetMachine, PermitsAnEdgeWithoutChangingTheList) {
  Directory directory(directories[0]);
  auto request = request_of(member, Action::permit_edge);
  const auto changed = unpack<FleetChanged>(directory.answer(request).value()).value();
  EXPECT_EQ(changed.signed_list, root_signed());
  EXPECT_EQ(seal::verify_edge_permit(changed.permit, member.id, directory.list()).value().service,
            request.service);
  request.service.domain = "not a domain";
  EXPECT_EQ(directory.ask(request), ErrorCode::value_invalid);
}

TEST(FleetMachine, BuildsOnARootsNewerList) {
  Directory directory(directories[0]);
  ASSERT_EQ(directory.ask(request_of(member)), ErrorCode::none);
  directory.hear(root_signed(2));
  EXPECT_FALSE(directory.lists(member));
  EXPECT_EQ(directory.ask(request_of(member)), ErrorCode::none);
  EXPECT_EQ(directory.list().serial, 2U);
  EXPECT_TRUE(directory.lists(member));
}

/// In each round, all members that are not listed ask directories that do not hear each other.
TEST(FleetMachine, ConcurrentJoinsAllEndUpInOneList) {
  for (unsigned seed = 0; seed < 5; ++seed) {
    std::mt19937 chance(seed);
    std::deque<Directory> all(directories.begin(), directories.end());
    std::set<std::uint8_t> missing{10, 11, 12, 13, 14, 15};
    while (!missing.empty()) {
      for (const auto number : missing) {
        const auto request =
            request_of(keys_numbered(number), Action::add_super_peer, std::to_string(number));
        ASSERT_EQ(all.at(chance() % all.size()).ask(request), ErrorCode::none);
      }
      for (std::size_t pair = 0; pair < 9; ++pair) {
        all.at(pair / 3).hear(all.at(pair % 3).signed_list);
      }
      ASSERT_TRUE(all[0].list() == all[1].list() && all[1].list() == all[2].list()) << seed;
      const auto is_listed = [&all](auto number) { return all[0].lists(keys_numbered(number)); };
      ASSERT_GT(std::erase_if(missing, is_listed), 0U) << seed;
    }
    EXPECT_EQ(members_of(all[0].list(), list_in(root_signed())).size(), 6U);
  }
}

class Joining : public ::testing::Test {
 protected:
  void begin(const Bytes& known) {
    std::sort(order_.begin(), order_.end(),
              [](auto& one, auto& other) { return one.id < other.id; });
    machine_.emplace(
        JoinMachine::Config{client.id, {root.keys.signing}, list_in(known), request_of(member)});
    EXPECT_EQ(machine_->start(dawn).link.size(), 3U);
  }
  JoinMachine::Effects up(std::size_t rank) {
    return machine_->step(session_with(order_.at(rank), Role::directory), dawn);
  }
  JoinMachine::Effects answered(Result<Envelope> answer) {
    return machine_->step(Answered{1, std::move(answer)}, dawn);
  }

  std::array<seal::Identity, 3> order_ = directories;
  std::optional<JoinMachine> machine_;
};

TEST_F(Joining, WaitsATurnForTheFirstDirectoryAndThenAsksAnother) {
  begin(root_signed());
  EXPECT_TRUE(up(2).asks.empty());
  EXPECT_EQ(machine_->step(TimerFired{1}, dawn + JoinMachine::turn).asks.at(0).to, order_[2].id);
  Directory directory(order_[2]);
  const auto done = answered(directory.answer(request_of(member)));
  EXPECT_EQ(done.commands.at(0).value().signed_list, directory.signed_list);
  EXPECT_TRUE(machine_->step(TimerFired{2}, dawn + JoinMachine::patience).commands.empty());
}

TEST_F(Joining, ReportsTheRefusalThatSaysMost) {
  begin(root_signed());
  EXPECT_EQ(up(0).asks.size(), 1U);
  EXPECT_TRUE(up(1).asks.empty() && up(2).asks.empty());
  EXPECT_EQ(answered(Error{ErrorCode::actor_unknown, ""}).asks.size(), 1U);
  EXPECT_EQ(answered(Error{ErrorCode::already_exists, ""}).asks.size(), 1U);
  EXPECT_EQ(answered(Error{ErrorCode::not_allowed, ""}).commands.at(0).error().code,
            ErrorCode::already_exists);
}

TEST_F(Joining, TakesNoListThatIsOlderThanItsOwn) {
  begin(root_signed(2));
  EXPECT_EQ(up(0).asks.size(), 1U);
  EXPECT_TRUE(answered(Directory(order_[0]).answer(request_of(member))).commands.empty());
  EXPECT_EQ(machine_->step(TimerFired{2}, dawn + JoinMachine::patience).commands.at(0).error().code,
            ErrorCode::sequence_moved);
}

TEST(RejoinTimer, BacksOffWhileThePlaceIsLostAndStartsOverAfterwards) {
  RejoinTimer timer;
  std::vector<int> attempts;
  for (int second = 0; second < 30; ++second) {
    if (timer.is_due(second == 24, dawn + std::chrono::seconds(second))) {
      attempts.push_back(second);
    }
  }
  EXPECT_EQ(attempts, (std::vector{2, 6, 14, 22, 27}));
}

TEST(Departure, EndsWhenIdleAfterItsLeastTimeOrAtItsDeadline) {
  const Departure departure(5s, 60s, dawn);
  EXPECT_FALSE(departure.is_over(true, dawn + 4s));
  EXPECT_TRUE(departure.is_over(true, dawn + 5s));
  EXPECT_FALSE(departure.is_over(false, dawn + 59s));
  EXPECT_TRUE(departure.is_over(false, dawn + 60s));
}

}  // namespace
}  // namespace hearth::fleet
