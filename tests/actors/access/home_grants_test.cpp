// What logins and links see of a home's library, and when they end.

#include "messages/home/access_wire.hpp"
#include "messages/home/list_messages.hpp"
#include "messages/home/personal_commands.hpp"
#include "messages/home/views.hpp"
#include "tests/actors/home/home_guests_fixture.hpp"

namespace hearth::home::guests {
namespace {

using namespace std::chrono_literals;
using Titles = std::set<std::string>;

class HomeGrants : public HomeGuests {
 public:
  Result<LibraryAnswer> local(const LibraryQuestion& question, const GrantId& as = {}) {
    auto effects = bench.step(HomeExternal{LocalQuestion{1, question, as}});
    return std::get<LocalAnswer>(effects.commands.back()).answer;
  }
  ErrorCode refusal(const LibraryQuestion& question, const GrantId& as = {}) {
    const auto answer = local(question, as);
    return answer ? ErrorCode::none : answer.error().code;
  }
  std::vector<Item> items(const LibraryQuestion& question, const GrantId& as = {}) {
    return std::get<ItemsPage>(local(question, as).value()).items;
  }
  Titles listed(const LibraryQuestion& question, const GrantId& as = {}) {
    Titles all;
    for (const auto& item : items(question, as)) {
      all.insert(item.title);
    }
    return all;
  }
  bool opens(const std::string& path, const GrantId& as, const std::vector<ItemId>& within = {}) {
    StreamRequest request;
    request.item = item_at(path);
    request.within = within;
    const auto effects = bench.step(HomeExternal{LocateStream{1, request, as}});
    return std::get<StreamLocated>(effects.commands.back()).header.error == 0;
  }

  ChangeId nonce() { return ChangeId{{1, ++nonces}}; }
  Grant made(const AccessCommand& command, const GrantId& as = {}) {
    const AccessQuestion question{.command = command, .nonce = nonce()};
    return std::get<AccessShown>(local(question, as).value()).grants.at(0);
  }
  GrantId link_to(const ItemId& item, std::uint32_t lifetime_s = 0) {
    return made(CreateLink{item, lifetime_s}).id;
  }
  GrantId redeem(const Grant& invitation) {
    return made(RedeemInvitation{invitation.id, invitation.secret, "Phone"}).id;
  }
  GrantId login_from(const seal::Identity& device) {
    peer_up(device, Role::client, 30U + nonces, true);
    const auto invite = to_wire(AccessQuestion{.command = CreateInvitation{}, .nonce = nonce()});
    return redeem(unpack<AccessShown>(ask(device, invite).value()).value().grants.at(0));
  }

  const BrowseItems root{{}, {}, 10};
  std::uint8_t nonces = 0;
};

TEST_F(HomeGrants, AFriendsLoginSeesTheShareAndDoesNotReturnWithANewOne) {
  const auto share = grant(folder("Films"));
  const auto login = login_from(guest_phone);
  EXPECT_EQ(listed(root, login), Titles{"Films"});
  EXPECT_TRUE(opens("Films/b.mp3", login));
  EXPECT_FALSE(opens("Private/a.mp3", login));
  EXPECT_EQ(refusal(ShowScan{}, login), ErrorCode::not_allowed);
  EXPECT_FALSE(opens("Private/a.mp3", login, {link_to(item_at("Private"))}));
  revoke(share);
  EXPECT_EQ(refusal(root, login), ErrorCode::login_needed);
  grant(folder("Films"));
  EXPECT_EQ(refusal(root, login), ErrorCode::login_needed);
}

TEST_F(HomeGrants, AShareOfEverythingDoesNotMakeAFriendsLoginTheOwner) {
  grant({});
  const auto login = login_from(guest_phone);
  EXPECT_TRUE(opens("Private/a.mp3", login));
  EXPECT_EQ(refusal(ShowScan{}, login), ErrorCode::not_allowed);
  EXPECT_EQ(refusal(StartRescan{}, login), ErrorCode::not_allowed);
  EXPECT_EQ(refusal(FindFolder{"Private", {}}, login), ErrorCode::not_allowed);
}

TEST_F(HomeGrants, AFriendsLoginHasTheFriendsPersonalData) {
  grant(folder("Films"));
  const auto login = login_from(guest_phone);
  ASSERT_TRUE(local(PersonalChange{AddFavourite{item_at("Films/b.mp3")}, nonce()}, login));
  const BrowseItems favourites{view_id(View::favourites), {}, 10};
  EXPECT_EQ(titles(guest_phone, favourites), Titles{"b.mp3"});
  EXPECT_EQ(listed(favourites), Titles{});
}

TEST_F(HomeGrants, ARevokedDeviceTakesAlongAllThatDescendsFromIt) {
  const auto laptop = identity_of(12);
  book.enrol(laptop, DeviceKind::player, owner);
  pass();
  const auto kept = login_from(owner);
  const auto first = login_from(laptop);
  const auto second = redeem(made(CreateInvitation{}, first));
  const auto link = made(CreateLink{item_at("Films")}, second);
  EXPECT_TRUE(opens("Films/b.mp3", {}, {link.id}));
  book.revoke(laptop, owner);
  pass();
  EXPECT_FALSE(opens("Films/b.mp3", first));
  EXPECT_FALSE(opens("Films/b.mp3", second));
  EXPECT_FALSE(opens("Films/b.mp3", {}, {link.id}));
  EXPECT_TRUE(opens("Films/b.mp3", kept));
}

TEST_F(HomeGrants, TheOfflineGraceSuspendsADevicesLoginAndADeletedAccountEndsAll) {
  const auto by_device = login_from(owner);
  const auto at_home = redeem(made(CreateInvitation{}));
  bench.now += config.offline_grace;
  take(bench.step(TimerFired{1}));
  EXPECT_EQ(refusal(root, by_device), ErrorCode::home_offline);
  EXPECT_EQ(refusal(root, at_home), ErrorCode::none);
  answer_all();
  EXPECT_EQ(refusal(root, by_device), ErrorCode::none);
  book.close(owner);
  pass(31s);  // An idle home asks its directory every 30 s.
  EXPECT_EQ(refusal(root, at_home), ErrorCode::login_needed);
}

TEST_F(HomeGrants, AClosingThatCannotBeVerifiedSuspendsEveryGrantAndRemovesNone) {
  const auto at_home = redeem(made(CreateInvitation{}));
  const auto open = book;
  const auto unheard_of = identity_of(77);
  book.enrol(unheard_of, DeviceKind::manager, owner).close(unheard_of);
  pass(31s);
  EXPECT_EQ(refusal(root, at_home), ErrorCode::home_offline);
  book = open;
  pass(31s);
  EXPECT_EQ(refusal(root, at_home), ErrorCode::none);
}

TEST_F(HomeGrants, ALinkToAFolderOpensWhatIsInItAndNamesNoParent) {
  const std::vector link{link_to(item_at("Films/One"))};
  EXPECT_EQ(listed(BrowseItems{{}, {}, 10, {}, link}), Titles{"a.mp3"});
  EXPECT_TRUE(items(ShowItem{item_at("Films/One"), link}).at(0).parent.is_zero());
  EXPECT_TRUE(opens("Films/One/a.mp3", {}, link));
  EXPECT_FALSE(opens("Films/b.mp3", {}, link));
  for (const auto& outside : {item_at("Films"), view_id(View::queue), view_id(View::tracks)}) {
    EXPECT_EQ(refusal(ShowItem{outside, link}), ErrorCode::item_unknown);
    EXPECT_EQ(refusal(BrowseItems{outside, {}, 10, {}, link}), ErrorCode::item_unknown);
  }
  EXPECT_EQ(refusal(SearchItems{"a", {}, 10, {}, {}, link}), ErrorCode::not_allowed);
  EXPECT_EQ(refusal(root, link.front()), ErrorCode::not_allowed);
}

TEST_F(HomeGrants, ALinkToAPlaylistFollowsItAndShowsNoPersonalData) {
  const auto track = item_at("Private/a.mp3");
  ASSERT_TRUE(local(PersonalChange{AddFavourite{track}, nonce()}));
  const auto playlist = items(PersonalChange{CreatePlaylist{"Mix", {track}}, nonce()});
  const std::vector link{link_to(playlist.at(0).id)};
  const auto shown = items(BrowseItems{{}, {}, 10, {}, link}).at(0);
  EXPECT_EQ(shown.parent, playlist.at(0).id);
  EXPECT_EQ(shown.context.marks, PersonalMarks{});
  EXPECT_TRUE(opens("Private/a.mp3", {}, link));
  EXPECT_FALSE(opens("Films/b.mp3", {}, link));
  ASSERT_TRUE(
      local(PersonalChange{ReplaceEntries{shown.parent, {item_at("Films/b.mp3")}}, nonce()}));
  EXPECT_FALSE(opens("Private/a.mp3", {}, link));
  EXPECT_TRUE(opens("Films/b.mp3", {}, link));
}

TEST_F(HomeGrants, ALinkToAFileOpensOnlyThatAndExpiresByTheServicesTime) {
  peer_up(owner, Role::client, 30, true);  // An unused home would hold the last request.
  const std::vector link{link_to(item_at("Films/b.mp3"), 60)};
  clock.time += 2h;
  EXPECT_TRUE(opens("Films/b.mp3", {}, link));
  EXPECT_FALSE(opens("Films/One/a.mp3", {}, link));
  pass(60s);
  EXPECT_FALSE(opens("Films/b.mp3", {}, link));
}

}  // namespace
}  // namespace hearth::home::guests
