// Avatars and suspensions at a directory, and the list of the suspended at a super-peer.

#include "actors/directory/avatar_machine.hpp"
#include "actors/relay/suspension_list.hpp"
#include "messages/directory/avatar_image.hpp"
#include "tests/support/directory_fixture.hpp"

#include <gtest/gtest.h>

namespace hearth::directory {
namespace {

using namespace hearth::directory::testing;
using namespace std::chrono_literals;
using Verb = AvatarStoreRequest::Verb;

/// The segments of a JPEG, with `extra` before its frame. Its scan is not meant to be decoded.
Bytes jpeg(const std::string& extra = "", const std::string& size = "01000100",
           const std::string& end = "12ff0034ffd9") {
  return from_hex("ffd8" + extra + "ffc0000b08" + size + "01011100ffda0008010100003f00" + end)
      .value();
}

TEST(AvatarImage, IsASmallJpegWithNothingElseInIt) {
  EXPECT_TRUE(check_avatar(jpeg()));
  EXPECT_TRUE(check_avatar(jpeg("ffe000104a46494600010100000100010000")));
  for (const auto& bad : {Bytes{}, Bytes{'<', 's', 'v', 'g'}, jpeg("ffe10006457869ff"),
                          jpeg("fffe00043c3e"), jpeg("ffdbffff"), jpeg("ffdb0001"),
                          jpeg("", "01010100"), jpeg("", "01000000"), jpeg("", "01000100", "12"),
                          jpeg("", "01000100", "ffd93c3e"), jpeg("", "01000100", "ffe10002ffd9"),
                          jpeg("", "01000100", std::string(2 * avatar_bytes_max, '1') + "ffd9")}) {
    EXPECT_FALSE(check_avatar(bad)) << to_hex(bad).substr(0, 99);
  }
}

TEST(AvatarImage, HasAnIdOfItsOwnThatEndsInItsHash) {
  const auto id = new_avatar_id(jpeg());
  EXPECT_NE(id, new_avatar_id(jpeg()));
  EXPECT_EQ(to_text(id).substr(32), "8a33cbd49823acaee166d1248f0dac58");
  EXPECT_TRUE(is_avatar_with_id(jpeg(), id));
  EXPECT_FALSE(is_avatar_with_id(jpeg("", "00100010"), id));
}

class Avatars : public DirectoryFixture {
 public:
  void SetUp() override {
    bench->step(leads);
    ann = ask<EventAppended>(owner, opening_by(owner, "ann")).value().account;
    bob = ask<EventAppended>(bobs, opening_by(bobs, "bob")).value().account;
    ASSERT_TRUE(append_next(owner, DeviceEnrolled{device(home, DeviceKind::home, "attic")}));
    ASSERT_TRUE(append_next(owner, DeviceEnrolled{device(player, DeviceKind::player, "tv")}));
    ASSERT_TRUE(send(super_peer, ReportPresence{1, true, {home.id}, {}}, {}, Role::super_peer));
    DirectoryMachine::Config config{{}, {}, std::make_shared<MapView>(*bench->map().get()), {}};
    for (auto& [group, disk] : disks) {
      config.groups[group] = {&disk.log,
                              {},
                              [this] { return fresh_since; },
                              [log = &disk.log] { return log->last_batch(); }};
    }
    machine.emplace(config, clock);
  }

  /// The refusal, or none if the request went to the store as `wanted`.
  template <class Message>
  ErrorCode request(const seal::Identity& who, const Message& message) {
    const auto effects = machine->step(
        Delivered{ReplyTo{who.id, 1, 1}, who.id, Role::client, 1, envelope(who, message)}, now);
    EXPECT_EQ(effects.commands.size() + effects.replies.size(), 1U);
    wanted = effects.commands.empty() ? AvatarStoreRequest{} : effects.commands[0];
    return effects.replies.empty() ? ErrorCode::none : code_of(effects.replies[0].answer);
  }
  Result<Envelope> stored(ErrorCode error, const Bytes& image = {}) {
    return machine->step(AvatarStoreAnswer{wanted.token, error, image}, now).replies.at(0).answer;
  }
  BlobId set_avatar() {
    EXPECT_EQ(request(owner, PutAvatar{jpeg()}), ErrorCode::none);
    const auto id = unpack<AvatarStored>(stored(ErrorCode::none).value()).value().id;
    const SessionId session{{++sessions}};
    EXPECT_TRUE(send(owner, LogIn{session, {}, {}}));
    EXPECT_TRUE(send(owner, ChangeAccount{{}, id, {}}, {session, 1}));
    return id;
  }
  /// What a sweep removes of `listed`.
  std::vector<AvatarKey> sweep(const std::vector<StoredAvatar>& listed) {
    now += AvatarMachine::sweep_pause;
    const auto list = machine->step(TimerFired{}, now).commands.at(0);
    EXPECT_EQ(list.verb, Verb::list);
    const auto next = machine->step(AvatarStoreAnswer{list.token, {}, {}, listed}, now).commands;
    if (next.empty()) {
      return {};
    }
    EXPECT_EQ(next[0].verb, Verb::remove);
    (void)machine->step(AvatarStoreAnswer{next[0].token}, now);
    return next[0].keys;
  }
  Result<UsageShown> order(const std::string& name, QuotaOrder what) {
    return ask<UsageShown>(directory_keys, AccountQuota{name, what, 0}, Role::directory);
  }
  SuspendedListed suspended(const AccountId& after = {}) {
    return ask<SuspendedListed>(super_peer, ListSuspended{after}, Role::super_peer).value();
  }
  void share() { ASSERT_TRUE(append_next(owner, ShareGranted{bob, home.id, {}, 0})); }

  const seal::Identity bobs = hearth::testing::identity_of(20);
  const seal::Identity player = hearth::testing::identity_of(21);
  AccountId ann;
  AccountId bob;
  Instant now{1h};
  std::optional<AvatarMachine> machine;
  AvatarStoreRequest wanted;
  std::uint8_t sessions = 0;
};

TEST_F(Avatars, AreTakenFromManagersOnlyAndNotTooOften) {
  EXPECT_EQ(request(player, PutAvatar{jpeg()}), ErrorCode::not_allowed);
  EXPECT_EQ(request(super_peer, PutAvatar{jpeg()}), ErrorCode::device_unknown);
  EXPECT_EQ(request(owner, PutAvatar{jpeg("fffe00043c3e")}), ErrorCode::value_invalid);
  for (std::size_t i = 0; i < AvatarMachine::uploads_per_account_max; ++i) {
    ASSERT_EQ(request(owner, PutAvatar{jpeg()}), ErrorCode::none);
  }
  EXPECT_EQ(request(owner, PutAvatar{jpeg()}), ErrorCode::too_many_attempts);
}

TEST_F(Avatars, AreShownToTheAccountAndAcrossALiveShare) {
  const auto id = set_avatar();
  ASSERT_EQ(request(player, FetchAvatar{}), ErrorCode::none);
  EXPECT_EQ(wanted.keys.at(0), (AvatarKey{ann, id}));
  EXPECT_EQ(unpack<AvatarFetched>(stored({}, jpeg()).value()).value().image, jpeg());
  EXPECT_EQ(request(bobs, FetchAvatar{ann, id}), ErrorCode::not_found);
  share();
  ASSERT_EQ(request(bobs, FetchAvatar{ann, BlobId{{9}}}), ErrorCode::none);
  EXPECT_EQ(wanted.keys.at(0), (AvatarKey{ann, id}));
  EXPECT_EQ(code_of(stored({}, jpeg("", "00100010"))), ErrorCode::object_damaged);
  ASSERT_TRUE(order("ann", QuotaOrder::suspend));
  EXPECT_EQ(request(bobs, FetchAvatar{ann, {}}), ErrorCode::not_found);
  EXPECT_EQ(request(owner, PutAvatar{jpeg()}), ErrorCode::account_suspended);
}

TEST_F(Avatars, AreRefusedAtOnceUntilAStoreThatTimedOutIsBack) {
  ASSERT_EQ(request(owner, PutAvatar{jpeg()}), ErrorCode::none);
  EXPECT_EQ(code_of(stored(ErrorCode::timed_out)), ErrorCode::store_unavailable);
  EXPECT_EQ(request(owner, PutAvatar{jpeg()}), ErrorCode::store_unavailable);
  sweep({});
  EXPECT_EQ(request(owner, PutAvatar{jpeg()}), ErrorCode::none);
}

TEST_F(Avatars, AreErasedWhenNoProfileNamesThemOrTheAccountIsClosed) {
  const AvatarKey replaced{ann, set_avatar()};
  const AvatarKey named{ann, set_avatar()};
  const AvatarKey uploading{ann, BlobId{{1}}};
  const AvatarKey unknown{AccountId{{2}}, BlobId{{1}}};
  const auto old = clock.time - AvatarMachine::unnamed_grace;
  const std::vector<StoredAvatar> all{
      {replaced, old}, {named, old}, {uploading, old + 1s}, {unknown, old}};
  EXPECT_EQ(sweep(all), std::vector{replaced});
  fresh_since = now - 1min;
  EXPECT_TRUE(sweep(all).empty());
  fresh_since = Instant::max();
  ASSERT_TRUE(append_next(owner, AccountClosed{}));
  EXPECT_EQ(sweep(all), (std::vector{replaced, named, uploading}));
}

using Suspension = Avatars;

TEST_F(Suspension, StopsTicketsForTheHomesAndOfTheDevicesOfTheAccount) {
  share();
  for (const auto& [name, of_ann] :
       {std::pair{"Ann", ErrorCode::account_suspended}, {"bob", ErrorCode::none}}) {
    EXPECT_TRUE(order(name, QuotaOrder::suspend).value().is_suspended);
    EXPECT_EQ(outcome<TicketIssued>(player, RequestTicket{home.id}), of_ann);
    EXPECT_EQ(outcome<TicketIssued>(bobs, RequestTicket{home.id}), ErrorCode::account_suspended);
    EXPECT_FALSE(order(name, QuotaOrder::unsuspend).value().is_suspended);
    EXPECT_EQ(outcome<TicketIssued>(bobs, RequestTicket{home.id}), ErrorCode::none);
  }
  EXPECT_EQ(code_of(order("nobody", QuotaOrder::suspend)), ErrorCode::account_unknown);
}

TEST_F(Suspension, OutlastsRestartsAndQuotasAndOnlyAnOperatorEndsIt) {
  ASSERT_TRUE(order("ann", QuotaOrder::suspend));
  restart();
  EXPECT_TRUE(order("ann", QuotaOrder::reset).value().is_suspended);
  EXPECT_EQ(outcome<UsageShown>(owner, AccountQuota{"ann", QuotaOrder::unsuspend, 0}),
            ErrorCode::not_allowed);
  EXPECT_EQ(suspended(), (SuspendedListed{{ann}, {owner.id, home.id, player.id}, {}}));
  const ReportUsage report{{ann, month_of(clock.time), 1, {5, 0}}};
  EXPECT_EQ(outcome<Accepted>(super_peer, report, Role::super_peer), ErrorCode::quota_exceeded);
  EXPECT_EQ(order("ann", QuotaOrder::unsuspend).value().used.to_clients, 5U);
  EXPECT_EQ(suspended(), SuspendedListed{});
}

TEST_F(Suspension, IsListedFromAnyCursorAndNeverFromOldRows) {
  ASSERT_TRUE(order("ann", QuotaOrder::suspend) && order("bob", QuotaOrder::suspend));
  const auto both = suspended().accounts;
  ASSERT_EQ(both.size(), 2U);
  EXPECT_EQ(suspended(both[0]).accounts, std::vector{both[1]});
  EXPECT_TRUE(suspended(both[1]).accounts.empty());
  fresh_since = bench->now - 1min;
  EXPECT_EQ(outcome<SuspendedListed>(super_peer, ListSuspended{}, Role::super_peer),
            ErrorCode::no_quorum);
}

TEST(SuspensionList, KeepsItsLastCopyUntilAllPagesOfTheNextHaveCome) {
  const AccountId one{{1}};
  const AccountId two{{2}};
  relay::SuspensionList list;
  Instant now{1h};
  ASSERT_TRUE(list.due(now));
  EXPECT_FALSE(list.due(now + 1min));
  list.answered(SuspendedListed{{one}, {NodeId{{3}}}, {}}, now);
  EXPECT_FALSE(list.due(now));
  ASSERT_TRUE(list.due(now += list.refresh_every));
  list.answered(SuspendedListed{{two}, {}, two}, now);
  EXPECT_EQ(list.due(now), ListSuspended{two});
  list.answered(Error{ErrorCode::no_quorum, {}}, now);
  EXPECT_TRUE(list.has(one) && list.has(two) && list.has(NodeId{{3}}));
  EXPECT_EQ(list.due(now += list.retry_after), ListSuspended{two});
  EXPECT_EQ(list.answered(SuspendedListed{}, now), std::vector{one});
  EXPECT_TRUE(list.has(two) && !list.has(one) && !list.has(NodeId{{3}}));
}

}  // namespace
}  // namespace hearth::directory
