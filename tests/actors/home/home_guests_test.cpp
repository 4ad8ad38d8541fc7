// A home and the devices of other accounts: whom it lets in, what they see, when that ends.

#include "messages/home/library_question.hpp"
#include "tests/actors/home/home_guests_fixture.hpp"

namespace hearth::home::guests {
namespace {

using namespace std::chrono_literals;

TEST_F(HomeGuests, AStrangerIsAGuestFromTheShareOn) {
  EXPECT_EQ(tunnel(guest_phone), ErrorCode::not_allowed);
  EXPECT_TRUE(fetched.empty());
  grant(folder("Films"));
  EXPECT_EQ(tunnel(guest_phone), ErrorCode::none);
  EXPECT_EQ(tunnel(guest), ErrorCode::none);
  EXPECT_EQ(tunnel(guest_home), ErrorCode::not_allowed) << "a home looks for nothing";
  EXPECT_EQ(tunnel(identity_of(44)), ErrorCode::not_allowed);
}

TEST_F(HomeGuests, AGuestSeesTheFolderAtTheRootAndWhatIsInIt) {
  grant(folder("Films/One"));
  peer_up(guest_phone, Role::client, 5, true);
  EXPECT_EQ(titles(guest_phone, BrowseItems{{}, {}, 10}), std::set<std::string>{"One"});
  EXPECT_EQ(titles(guest_phone, BrowseItems{item_at("Films/One"), {}, 10}),
            std::set<std::string>{"a.mp3"});
  const auto root = unpack<ItemsPage>(ask(guest_phone, BrowseItems{{}, {}, 10}).value()).value();
  EXPECT_TRUE(root.items.at(0).parent.is_zero()) << "what it lies in is not shared";
  const auto inside =
      unpack<ItemsPage>(ask(guest_phone, ShowItem{item_at("Films/One/a.mp3")}).value());
  EXPECT_EQ(inside.value().items.at(0).parent, item_at("Films/One"));
}

TEST_F(HomeGuests, ASearchFindsWhatIsSharedAlone) {
  grant(folder("Films"));
  peer_up(guest_phone, Role::client, 5, true);
  EXPECT_EQ(titles(guest_phone, SearchItems{"a", {}, 10}), (std::set<std::string>{"a.mp3"}));
  EXPECT_TRUE(titles(guest_phone, SearchItems{"loose", {}, 10}).empty());
  EXPECT_TRUE(titles(guest_phone, SearchItems{"private", {}, 10}).empty());
}

TEST_F(HomeGuests, ACursorDoesNotTellWhereTheFolderIs) {
  grant(folder("Films/One"));
  peer_up(guest_phone, Role::client, 5, true);
  for (int i = 0; i < 3; ++i) {
    ScanBatch batch;
    batch.run = 1;
    batch.probed = {seen("Films/One/more " + std::to_string(i) + ".mp3")};
    (void)bench.step(HomeExternal{batch});
  }
  const auto page = unpack<ItemsPage>(ask(guest_phone, SearchItems{"mp3", {}, 2}).value()).value();
  ASSERT_FALSE(page.next.empty());
  const auto bytes = from_hex(page.next).value();
  const std::string cursor(bytes.begin(), bytes.end());
  EXPECT_EQ(cursor.find("films"), std::string::npos);
  EXPECT_EQ(titles(guest_phone, SearchItems{"mp3", page.next, 10}).size(), 2U);
}

TEST_F(HomeGuests, WhatIsNotSharedIsNotThere) {
  grant(folder("Films/One"));
  peer_up(guest_phone, Role::client, 5, true);
  const auto nothing = ItemId{{1, 2, 3}};
  for (const auto& hidden : {item_at("Films"), item_at("Films/b.mp3"), item_at("Private/a.mp3"),
                             item_at("Private/One"), nothing}) {
    EXPECT_EQ(outcome(guest_phone, ShowItem{hidden}), ErrorCode::item_unknown);
    EXPECT_EQ(outcome(guest_phone, BrowseItems{hidden, {}, 10}), ErrorCode::item_unknown);
  }
}

TEST_F(HomeGuests, WhatIsGoneIsNotToldFromWhatNeverWas) {
  grant(folder("Films"));
  peer_up(guest_phone, Role::client, 5, true);
  ScanFinished finished;
  finished.run = 1;
  finished.seen = {item_at("Films")};
  (void)bench.step(HomeExternal{finished});
  EXPECT_EQ(outcome(owner, ShowItem{item_at("Private/a.mp3")}), ErrorCode::item_gone);
  EXPECT_EQ(outcome(guest_phone, ShowItem{item_at("Private/a.mp3")}), ErrorCode::item_unknown);
}

TEST_F(HomeGuests, AGuestMayLookForItemsAndNoMore) {
  grant({});
  peer_up(guest_phone, Role::client, 5, true);
  EXPECT_EQ(titles(guest_phone, BrowseItems{{}, {}, 10}),
            (std::set<std::string>{"Films", "Private", "loose a.mp3"}));
  EXPECT_EQ(outcome(guest_phone, StartRescan{}), ErrorCode::not_allowed);
  EXPECT_EQ(outcome(guest_phone, ShowScan{}), ErrorCode::not_allowed);
  EXPECT_EQ(outcome(guest_phone, HandEvents{}), ErrorCode::not_allowed);
  EXPECT_EQ(outcome(guest_phone, FindFolder{"Films", {}}), ErrorCode::not_allowed);
  const auto described = unpack<HomeDescribed>(ask(guest_phone, DescribeHome{}).value()).value();
  EXPECT_EQ(described.name, "attic");
  EXPECT_EQ(described.scan, ScanProgress{}) << "how large the library is";
}

TEST_F(HomeGuests, AFolderIsFoundByItsPathAndByItsId) {
  const auto one = folder("Films/One");
  EXPECT_EQ(folder("/Films//One/"), one);
  EXPECT_EQ(folder("films/ONE"), one);
  EXPECT_NE(folder("Private/One"), one);
  const auto found = unpack<FolderFound>(ask(owner, FindFolder{{}, one}).value());
  EXPECT_EQ(found.value().folder, one);
  EXPECT_EQ(found.value().path, "Films/One");
  for (const auto* path : {"", "Nothing", "Films/Nothing", "Films/b.mp3"}) {
    EXPECT_EQ(outcome(owner, FindFolder{path, {}}), ErrorCode::folder_unknown) << path;
  }
  EXPECT_EQ(outcome(owner, FindFolder{{}, FolderId{{1}}}), ErrorCode::folder_unknown);
}

TEST_F(HomeGuests, AGuestLearnsTheNameOfASharedFolderAndNoOther) {
  const auto one = folder("Films/One");
  grant(one);
  peer_up(guest_phone, Role::client, 5, true);
  EXPECT_EQ(unpack<FolderFound>(ask(guest_phone, FindFolder{{}, one}).value()).value().path, "One");
  EXPECT_EQ(outcome(guest_phone, FindFolder{{}, folder("Films")}), ErrorCode::folder_unknown);
}

TEST_F(HomeGuests, ATicketForAGuestNamesItsKey) {
  grant({});
  peer_up(guest_phone, Role::client, 5, true);
  const auto issued = ask(guest_phone, RenewTicket{});
  ASSERT_TRUE(issued);
  const auto ticket =
      seal::verify_ticket(unpack<directory::TicketIssued>(issued.value()).value().ticket,
                          attic.keys.signing, test::noon + 21s);
  ASSERT_TRUE(ticket);
  EXPECT_EQ(ticket.value().client_exchange, guest_phone.keys.exchange);
}

TEST_F(HomeGuests, WhenTheShareEndsSessionAndStreamsDo) {
  const auto share = grant(folder("Films"));
  peer_up(guest_phone, Role::client, 5, true);
  ends.clear();
  revoke(share);
  EXPECT_TRUE(dropped.contains(guest_phone.id));
  ASSERT_FALSE(ends.empty());
  for (const auto& end : ends) {
    EXPECT_EQ(end.still, LibraryScope{});
  }
  EXPECT_EQ(tunnel(guest_phone), ErrorCode::not_allowed);
  EXPECT_EQ(outcome(guest_phone, DescribeHome{}), ErrorCode::not_allowed);
}

TEST_F(HomeGuests, WhenOneOfTwoEndsTheStreamsOfTheOtherGoOn) {
  const auto films = grant(folder("Films"));
  grant(folder("Private"));
  peer_up(guest_phone, Role::client, 5, true);
  ends.clear();
  revoke(films);
  EXPECT_TRUE(dropped.empty());
  std::erase_if(ends, [](const auto& end) { return end.client != guest_phone.id; });
  ASSERT_EQ(ends.size(), 1U);
  EXPECT_TRUE(ends[0].still.contains(media, "Private/a.mp3"));
  EXPECT_FALSE(ends[0].still.contains(media, "Films/b.mp3"));
}

TEST_F(HomeGuests, AShareEndsAtItsTimeWithoutAWord) {
  peer_up(owner, Role::client, 20, true);
  grant({}, (test::noon + 10min).time_since_epoch().count());
  peer_up(guest_phone, Role::client, 5, true);
  EXPECT_EQ(outcome(guest_phone, BrowseItems{{}, {}, 10}), ErrorCode::none);
  ends.clear();
  pass(11min);
  EXPECT_TRUE(dropped.contains(guest_phone.id));
  EXPECT_FALSE(ends.empty());
  EXPECT_EQ(tunnel(guest_phone), ErrorCode::not_allowed);
  EXPECT_FALSE(dropped.contains(owner.id));
}

TEST_F(HomeGuests, AGuestThatItsAccountRevokedIsCut) {
  grant({});
  peer_up(guest_phone, Role::client, 5, true);
  peer_up(guest, Role::client, 6, true);
  ends.clear();
  friends.revoke(guest_phone, guest);
  pass();
  EXPECT_TRUE(dropped.contains(guest_phone.id));
  EXPECT_FALSE(dropped.contains(guest.id));
  ASSERT_EQ(ends.size(), 1U);
  EXPECT_EQ(ends[0].client, guest_phone.id);
}

TEST_F(HomeGuests, WithTheirAccountAllGuestsGo) {
  grant({});
  peer_up(guest_phone, Role::client, 5, true);
  friends.close(guest);
  pass();
  EXPECT_TRUE(dropped.contains(guest_phone.id));
  EXPECT_EQ(tunnel(guest), ErrorCode::not_allowed);
}

TEST_F(HomeGuests, GuestsGoTooIfTheClosingOfTheirAccountCannotBeVerified) {
  grant({});
  peer_up(guest_phone, Role::client, 5, true);
  const auto unheard_of = hearth::testing::identity_of(77);
  friends.enrol(unheard_of, directory::DeviceKind::manager, guest).close(unheard_of);
  pass();
  EXPECT_TRUE(dropped.contains(guest_phone.id));
  EXPECT_EQ(tunnel(guest), ErrorCode::not_allowed);
}

TEST_F(HomeGuests, TheChainOfAnAccountIsFollowedAsLongAsSomethingIsShared) {
  const auto share = grant({});
  EXPECT_EQ(std::set(fetched.begin(), fetched.end()), std::set{friends.account()});
  revoke(share);
  fetched.clear();
  pass();
  EXPECT_TRUE(fetched.empty());
  test::MachineBench<HomeMachine> again(disk, config, clock);
  (void)again.start();
  (void)again.step(TimerFired{1});
}

TEST_F(HomeGuests, EveryAccountIsAskedAfterWhileAStrangerKeepsKnocking) {
  constexpr std::uint8_t accounts = 30;
  const auto films = folder("Films");
  for (std::uint8_t each = 1; each <= accounts; ++each) {
    book.add(directory::ShareGranted{AccountId{{each}}, attic.id, films, 0}, owner);
  }
  pass();
  fetched.clear();
  for (int knock = 0; knock < 3; ++knock) {
    EXPECT_EQ(tunnel(guest), ErrorCode::not_allowed);
    pass(3s);
  }
  EXPECT_EQ(std::set(fetched.begin(), fetched.end()).size(), accounts);
}

TEST_F(HomeGuests, GuestsSurviveARestart) {
  grant({});
  test::MachineBench<HomeMachine> again(disk, config, clock);
  (void)again.start();
  (void)again.step(TimerFired{1});
  Header header;
  header.from = {super_peer.id, "relay"};
  EXPECT_TRUE(again.ask(super_peer.id, Role::super_peer,
                        pack(header, relay::OfferTunnel{7, guest_phone.id})));
}

TEST_F(HomeGuests, AnotherHistoryOfAGuestsAccountIsNotBelieved) {
  grant({});
  const auto mallory = identity_of(50);
  friends.append(friends.next(directory::DeviceEnrolled{{mallory.keys, DeviceKind::player, "x"}},
                              guest.keys.signing, mallory.signing_seed));
  pass();
  EXPECT_EQ(tunnel(mallory), ErrorCode::not_allowed);
  EXPECT_EQ(tunnel(guest_phone), ErrorCode::none);
}

TEST_F(HomeGuests, AGuestOfWhomNobodyTellsIsServedForTheGraceAndNoLonger) {
  grant({});
  peer_up(guest_phone, Role::client, 5, true);
  const auto own_only = [&] {
    for (const auto& each : std::exchange(asks, {})) {
      const auto request = unpack<directory::FetchChain>(each.envelope);
      const bool is_own = request && request.value().account.is_zero();
      take(bench.step(Answered{
          each.token, is_own ? answer_to(each.envelope) : Error{ErrorCode::no_quorum, {}}}));
    }
  };
  for (const auto time : {23h, 2h}) {
    bench.now += time;
    take(bench.step(TimerFired{1}));
    own_only();
    EXPECT_EQ(dropped.contains(guest_phone.id), time == 2h);
  }
}

class HomeGuestStreams : public HomeGuests {
 protected:
  void SetUp() override {
    HomeGuests::SetUp();
    grant(folder("Films"));
    peer_up(guest_phone, Role::client, 5, true);
  }
  /// How a request for it is taken: the code in the header of the stream.
  ErrorCode stream(const std::string& path, StreamPart part = StreamPart::media) {
    seal::StreamContext context;
    context.master = secret_of(9);
    context.session.fill(5);
    context.number = ++number;
    Header header;
    header.from = {super_peer.id, "relay"};
    const StreamRequest request{item_at(path), part, {}, 0, 0, 4096};
    const auto taken = bench.ask(
        super_peer.id, Role::super_peer,
        pack(header, relay::OrderDial{3, guest_phone.id, seal_request(context, request).bytes}));
    EXPECT_TRUE(taken) << taken.error().detail;
    return taken ? error_code_from(std::get<ServeStream>(bench.effects.commands.at(0)).header.error)
                 : taken.error().code;
  }
  std::uint64_t number = 0;
};

TEST_F(HomeGuestStreams, BytesAreOfWhatIsShared) {
  EXPECT_EQ(stream("Films/b.mp3"), ErrorCode::none);
  EXPECT_EQ(std::get<ServeStream>(bench.effects.commands.at(0)).source.path, "Films/b.mp3");
  EXPECT_EQ(stream("Private/a.mp3"), ErrorCode::item_unknown);
  EXPECT_EQ(stream("nothing.mp3"), ErrorCode::item_unknown);
  EXPECT_EQ(stream("Private/a.mp3", StreamPart::art), ErrorCode::item_unknown);
}

TEST_F(HomeGuests, ADeviceOf07IsRefusedAndNamedOnceUntilItIsUpgraded) {
  PeerInfo old{owner.id, Role::client, owner.keys, 20, true, test::noon, {}, secret_of(9)};
  old.features = hearth::testing::features_of_0_7;
  const auto alarm = std::get<RaiseAlarm>(bench.step(PeerUp{old}).commands.at(0)).why;
  EXPECT_EQ(alarm.code, ErrorCode::version_unsupported);
  EXPECT_FALSE(alarm.detail.empty());
  EXPECT_TRUE(bench.step(PeerUp{old}).commands.empty());
  EXPECT_EQ(outcome(owner, BrowseItems{{}, {}, 10}), ErrorCode::version_unsupported);
  EXPECT_EQ(outcome(owner, RenewTicket{}), ErrorCode::version_unsupported);
  peer_up(owner, Role::client, 21, true);
  EXPECT_EQ(outcome(owner, BrowseItems{{}, {}, 10}), ErrorCode::none);
}

}  // namespace
}  // namespace hearth::home::guests
