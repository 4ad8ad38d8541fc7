// Small objects at the home: who gets them, and how many at a time.

#include "tests/actors/home/home_guests_fixture.hpp"

#include <vector>

namespace hearth::home::guests {
namespace {

class HomeObjects : public HomeGuests {
 public:
  static FetchObject thumbnail(const std::string& path, std::uint64_t credit = 1000) {
    StreamRequest request;
    request.item = item_at(path);
    request.credit = credit;
    request.rendition.format = RenditionFormat::jpeg;
    return {request};
  }

  /// Returns the error that a request is refused with at once, or `none` if it is being read.
  ErrorCode request(const seal::Identity& who, const FetchObject& fetch) {
    const auto answered = bench.ask(who.id, Role::client, pack({}, fetch));
    for (const auto& command : bench.effects.commands) {
      if (const auto* order = std::get_if<ReadObject>(&command)) {
        EXPECT_TRUE(bench.effects.replies.empty());
        orders.push_back(*order);
        return ErrorCode::none;
      }
    }
    return answered ? error_code_from(unpack<ObjectFetched>(answered.value()).value().header.error)
                    : answered.error().code;
  }

  ObjectFetched finish(const ReadObject& order) {
    const auto effects = bench.step(HomeExternal{ObjectRead{order.id, picture}});
    return unpack<ObjectFetched>(effects.replies.at(0).answer.value()).value();
  }

  const ObjectFetched picture{{0, {}, 3, 0, "image/jpeg"}, {1, 2, 3}, 7};
  std::vector<ReadObject> orders;
};

TEST_F(HomeObjects, AnObjectIsAnsweredOnceWhenItHasBeenRead) {
  peer_up(owner, Role::client, 20, true);
  ASSERT_EQ(request(owner, thumbnail("Private/a.mp3", 1U << 30U)), ErrorCode::none);
  EXPECT_EQ(orders[0].source.path, "Private/a.mp3");
  EXPECT_EQ(orders[0].request.credit, object_bytes_max);
  EXPECT_EQ(finish(orders[0]), picture);
  EXPECT_TRUE(bench.step(HomeExternal{ObjectRead{orders[0].id, picture}}).replies.empty());
}

TEST_F(HomeObjects, MediaTranscodesAndRangesNeedAStream) {
  peer_up(owner, Role::client, 20, true);
  auto fetch = thumbnail("Private/a.mp3");
  fetch.request.end = 10;
  EXPECT_EQ(request(owner, fetch), ErrorCode::not_allowed);
  fetch.request.end = 0;
  fetch.request.rendition.format = RenditionFormat::original;
  EXPECT_EQ(request(owner, fetch), ErrorCode::not_allowed);
  fetch.request.part = StreamPart::art;
  fetch.request.rendition.format = RenditionFormat::mp3;
  EXPECT_EQ(request(owner, fetch), ErrorCode::not_allowed);
}

TEST_F(HomeObjects, AGuestGetsOnlyWhatIsShared) {
  EXPECT_EQ(request(guest_phone, thumbnail("Films/b.mp3")), ErrorCode::not_allowed);
  grant(folder("Films"));
  peer_up(guest_phone, Role::client, 5, true);
  EXPECT_EQ(request(guest_phone, thumbnail("Private/a.mp3")), ErrorCode::item_unknown);
  ASSERT_EQ(request(guest_phone, thumbnail("Films/b.mp3")), ErrorCode::none);
  EXPECT_EQ(finish(orders[0]), picture);
}

TEST_F(HomeObjects, AShareThatEndsWhileTheObjectIsMadeWithholdsIt) {
  grant(folder("Private/One"));
  const auto films = grant(folder("Films"));
  peer_up(guest_phone, Role::client, 5, true);
  ASSERT_EQ(request(guest_phone, thumbnail("Films/b.mp3")), ErrorCode::none);
  revoke(films);
  const auto answer = finish(orders[0]);
  EXPECT_EQ(error_code_from(answer.header.error), ErrorCode::item_unknown);
  EXPECT_TRUE(answer.bytes.empty());
}

TEST_F(HomeObjects, ADeviceThatIsRevokedWhileTheObjectIsMadeDoesNotGetIt) {
  const auto tablet = identity_of(21);
  book.enrol(tablet, DeviceKind::player, owner);
  pass();
  peer_up(tablet, Role::client, 5, true);
  ASSERT_EQ(request(tablet, thumbnail("Films/b.mp3")), ErrorCode::none);
  book.revoke(tablet, owner);
  pass();
  const auto answer = finish(orders[0]);
  EXPECT_EQ(error_code_from(answer.header.error), ErrorCode::not_allowed);
  EXPECT_TRUE(answer.bytes.empty());
}

TEST_F(HomeObjects, OneClientCannotTakeAllTheRoom) {
  grant(folder("Films"));
  peer_up(guest_phone, Role::client, 5, true);
  const auto fetch = thumbnail("Films/b.mp3");
  for (std::size_t i = 0; i < ObjectRequests::open_per_client_max; ++i) {
    ASSERT_EQ(request(guest_phone, fetch), ErrorCode::none);
  }
  EXPECT_EQ(request(guest_phone, fetch), ErrorCode::overloaded);
  EXPECT_EQ(request(owner, fetch), ErrorCode::none);
  finish(orders[0]);
  EXPECT_EQ(request(guest_phone, fetch), ErrorCode::none);
}

}  // namespace
}  // namespace hearth::home::guests
