#pragma once
// A home with a small library, its owner, a friend, and a directory that tells the truth.

#include "actors/home/home_machine.hpp"
#include "actors/library/entries/item_id.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/home/library_question.hpp"
#include "messages/home/sealed_request.hpp"
#include "messages/relay/relay_messages.hpp"
#include "messages/seal/ticket.hpp"
#include "tests/support/account_desk.hpp"
#include "tests/support/identities.hpp"
#include "tests/support/machine_bench.hpp"

#include <gtest/gtest.h>

#include <set>
#include <string>

namespace hearth::home::guests {

using hearth::testing::ChainBook;
using hearth::testing::identity_of;
using hearth::testing::secret_of;
using std::chrono_literals::operator""s;
using directory::DeviceKind;

inline const auto attic = identity_of(1);
inline const auto directory_node = identity_of(2);
inline const auto super_peer = identity_of(3);
inline const auto owner = identity_of(6);
inline const auto guest = identity_of(7);
inline const auto guest_phone = identity_of(8);
inline const auto guest_home = identity_of(9);

inline const std::string media = "/media";

inline ItemId item_at(const std::string& path) {
  return item_id_of(media, path);
}

inline seal::NodeList service_nodes() {
  seal::NodeList list;
  list.nodes.push_back({directory_node.keys, Role::directory, "eu", {{"127.0.0.1", 1}}, {}, true});
  list.nodes.push_back(
      {super_peer.keys, Role::super_peer, "eu", {{"127.0.0.1", 2}}, {{"127.0.0.1", 3}}, false});
  return list;
}

inline FileProbed seen(const std::string& path, bool is_folder = false) {
  FileProbed probed;
  probed.file = {media, path, is_folder, is_folder ? 0U : 1000U, 5, 6};
  probed.item.kind = is_folder ? ItemKind::container : ItemKind::audio;
  probed.item.title = path.substr(path.rfind('/') + 1);
  probed.item.mime = "audio/mpeg";
  probed.item.extension = "mp3";
  return probed;
}

class HomeGuests : public ::testing::Test {
 public:
  void SetUp() override {
    book.enrol(attic, DeviceKind::home, owner);
    friends.enrol(guest_phone, DeviceKind::player, guest)
        .enrol(guest_home, DeviceKind::home, guest);
    peer_up(directory_node, Role::directory, 1);
    answer_all();
    peer_up(super_peer, Role::super_peer, 2);
    answer_all();
    ScanBatch batch;
    batch.run = 1;
    batch.probed = {seen("Films", true),       seen("Films/One", true), seen("Films/One/a.mp3"),
                    seen("Films/b.mp3"),       seen("Private", true),   seen("Private/a.mp3"),
                    seen("Private/One", true), seen("loose a.mp3")};
    (void)bench.step(HomeExternal{batch});
  }

  void peer_up(const seal::Identity& who, Role role, std::uint64_t session,
               bool tunnelled = false) {
    PeerInfo peer{who.id, role, who.keys, session, tunnelled, test::noon, {}, secret_of(9)};
    peer.handshake_hash.fill(static_cast<std::uint8_t>(session));
    take(bench.step(PeerUp{peer}));
  }
  void take(HomeEffects from) {
    for (auto& command : from.commands) {
      if (auto* ended = std::get_if<EndStreams>(&command)) {
        ends.push_back(std::move(*ended));
      }
    }
    for (auto& order : from.link) {
      if (const auto* drop = std::get_if<DropPeer>(&order)) {
        dropped.insert(drop->node);
      } else if (const auto* told = std::get_if<Idle>(&order)) {
        idle = *told;
      }
    }
    std::move(from.replies.begin(), from.replies.end(), std::back_inserter(late_replies));
    std::move(from.asks.begin(), from.asks.end(), std::back_inserter(asks));
  }
  /// Directories and super-peers answer what was asked, as honest ones do.
  void answer_all() {
    while (!asks.empty()) {
      const auto asked = std::exchange(asks, {});
      for (const auto& each : asked) {
        take(bench.step(Answered{each.token, answer_to(each.envelope)}));
      }
    }
  }
  Result<Envelope> answer_to(const Envelope& question) {
    switch (header_of(question).value().kind) {
      case directory::RegisterHome::kind:
        return pack({}, directory::HomeRegistered{book.account(), {1}});
      case directory::FetchChain::kind: {
        const auto request = unpack<directory::FetchChain>(question).value();
        if (request.account.is_zero()) {
          return pack({}, book.page(request.after));
        }
        fetched.push_back(request.account);
        return request.account == friends.account()
                   ? Result<Envelope>(pack({}, friends.page(request.after)))
                   : Error{ErrorCode::account_unknown, {}};
      }
      default: return pack({}, Accepted{});
    }
  }
  /// So long that whatever is looked up now and then is.
  void pass(Millis time = 21s) {
    bench.now += time;
    for (int i = 0; i < 2; ++i) {
      take(bench.step(TimerFired{1}));
      answer_all();
    }
  }

  template <class Message>
  Result<Envelope> ask(const seal::Identity& who, const Message& message,
                       Role role = Role::client) {
    Header header;
    header.from = {who.id, "client"};
    header.to = {attic.id, "home"};
    auto answered = bench.ask(who.id, role, pack(header, message));
    take(std::exchange(bench.effects, {}));
    return answered;
  }
  template <class Message>
  ErrorCode outcome(const seal::Identity& who, const Message& message) {
    const auto answered = ask(who, message);
    return answered ? ErrorCode::none : answered.error().code;
  }
  ErrorCode tunnel(const seal::Identity& who) {
    const auto answered = ask(super_peer, relay::OfferTunnel{7, who.id}, Role::super_peer);
    return answered ? ErrorCode::none : answered.error().code;
  }
  template <class Message>
  std::set<std::string> titles(const seal::Identity& who, const Message& message) {
    const auto answered = ask(who, message);
    EXPECT_TRUE(answered) << answered.error().detail;
    const auto page = answered ? unpack<ItemsPage>(answered.value()) : Result<ItemsPage>(Error{});
    std::set<std::string> all;
    for (const auto& item : page ? page.value().items : std::vector<Item>{}) {
      all.insert(item.title);
    }
    return all;
  }

  FolderId folder(const std::string& path) {
    peer_up(owner, Role::client, 20, true);
    const auto found = ask(owner, FindFolder{path, {}});
    EXPECT_TRUE(found);
    return found ? unpack<FolderFound>(found.value()).value().folder : FolderId{};
  }
  std::uint64_t grant(const FolderId& shared, std::int64_t expires_ms = 0) {
    book.add(directory::ShareGranted{friends.account(), attic.id, shared, expires_ms}, owner);
    pass();
    return book.events().size();
  }
  void revoke(std::uint64_t share) {
    book.add(directory::ShareRevoked{share}, owner);
    pass();
  }

  ChainBook book{owner};
  ChainBook friends{guest};
  std::vector<Ask> asks;
  std::vector<EndStreams> ends;
  std::set<NodeId> dropped;
  std::vector<Reply> late_replies;
  Idle idle;
  std::vector<AccountId> fetched;  ///< Chains of other accounts.
  test::FixedClock clock;
  test::Disk disk;
  HomeMachine::Config config{attic, "attic", {media}, "eu", service_nodes()};
  test::MachineBench<HomeMachine> bench{disk, config, clock};
  bool started = (take(bench.start()), true);
};

}  // namespace hearth::home::guests
