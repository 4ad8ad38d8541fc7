// When a client asks for small objects on its session, and when it leaves them to streams.

#include "messages/home/object_messages.hpp"
#include "messages/relay/relay_messages.hpp"
#include "tests/support/client_bench.hpp"

namespace hearth::client::testing {
namespace {

class ClientObjects : public ClientBench {
 public:
  void renew_ticket() {
    tick(limits::ticket_renewal);
    answer(home::RenewTicket::kind, directory::TicketIssued{ticket()});
  }

  /// Whether the question `id` for an object fails at once, without a word to the home.
  bool is_left_to_a_stream(std::uint64_t id) {
    ask_ui(id, AskObject{attic.id, {}});
    return !asked(home::FetchObject::kind) && answer_to(id) != nullptr && !answer_to(id)->ok();
  }
};

TEST_F(ClientObjects, AnObjectTravelsOnTheSession) {
  open_session();
  const home::ObjectFetched cover{{0, {}, 1, 0, "image/png"}, {9}};
  ask_ui(1, AskObject{attic.id, {}});
  answer(home::FetchObject::kind, cover);
  ASSERT_NE(answer_to(1), nullptr);
  EXPECT_EQ(std::get<home::ObjectFetched>(answer_to(1)->value()), cover);
}

TEST_F(ClientObjects, AnObjectDoesNotWaitForASession) {
  find_home();
  EXPECT_TRUE(is_left_to_a_stream(1));
}

TEST_F(ClientObjects, AFailedRequestIsNotRepeated) {
  open_session();
  ask_ui(1, AskObject{attic.id, {}});
  refuse(home::FetchObject::kind, ErrorCode::timed_out);
  tick();
  EXPECT_FALSE(asked(home::FetchObject::kind));
  ASSERT_NE(answer_to(1), nullptr);
  EXPECT_FALSE(answer_to(1)->ok());
}

TEST_F(ClientObjects, ObjectsPauseWhileTheQuotaIsUsedUp) {
  find_home();  // With one super-peer, only the tunnel's own is shown the ticket.
  peer_up(relay_a, Role::super_peer, 2, false);
  answer(relay::OpenTunnel::kind, Accepted{});
  peer_up(attic, Role::home, 4, true);
  renew_ticket();
  refuse(relay::PresentTicket::kind, ErrorCode::quota_exceeded);
  EXPECT_TRUE(is_left_to_a_stream(1));
  renew_ticket();
  answer(relay::PresentTicket::kind, Accepted{});
  EXPECT_FALSE(is_left_to_a_stream(2));
}

}  // namespace
}  // namespace hearth::client::testing
