// What a root lets its directories do with the node list, and what it does not.

#include "messages/seal/node_list_codec.hpp"
#include "messages/seal/sign_up.hpp"
#include "messages/seal/signed_body.hpp"
#include "tests/support/golden_file.hpp"
#include "tests/support/identities.hpp"

#include <gtest/gtest.h>

#include <functional>

namespace hearth::seal {
namespace {

using hearth::testing::identity_of;
using hearth::testing::some_day;

struct NodeListAmendment : ::testing::Test {
  /// Signs whatever it is given, as a stolen key would.
  [[nodiscard]] Bytes forced(const NodeList& amended, const Identity& signer) const {
    return with_signature(
        "hearth node list amendment 1",
        encode_amendment({signed_list(), signer.keys.signing, encode_node_list(amended)}),
        signer.signing_seed);
  }
  [[nodiscard]] Bytes signed_list() const { return sign_node_list(list, root.signing_seed); }
  [[nodiscard]] Result<NodeList> verified(BytesView bytes) const {
    return verify_node_list(bytes, {root.keys.signing}, WallTime{});
  }

  Identity root = identity_of(1);
  Identity directory = identity_of(2);
  Identity relay = identity_of(3);
  NodeList list{
      7,
      some_day,
      {{directory.keys, Role::directory, "eu", {{"a.example", 3}}, {}, true},
       {relay.keys, Role::super_peer, "eu", {{"a.example", 1}}, {{"a.example", 2}}, false}},
      std::chrono::days(30),
      0,
      sign_up_key_of({{1}})};
};

TEST_F(NodeListAmendment, ADirectoryRenewsAndChangesSuperPeersWithoutGrowingTheList) {
  auto amended = list;
  amended.not_after += std::chrono::days(400);
  const auto renewal = amend_node_list(signed_list(), amended, directory).value();
  amended.revision = 1;
  amended.nodes[1].keys = identity_of(4).keys;
  amended.sign_up_key = sign_up_key_of({{2}});
  const auto change = amend_node_list(renewal, amended, directory).value();
  EXPECT_EQ(verified(change).value(), amended);
  EXPECT_EQ(change.size(), renewal.size());
  EXPECT_EQ(to_hex(hearth::testing::read_golden("seal/node_list_2.hex")["amendment"]),
            to_hex(change));
}

TEST_F(NodeListAmendment, OnlyARootChangesDirectoriesSerialOrLease) {
  const std::function<void(NodeList&)> changes[] = {
      [](NodeList& each) { ++each.serial; }, [](NodeList& each) { each.lease *= 2; },
      [](NodeList& each) { each.nodes[0].control[0].host = "b.example"; },
      [](NodeList& each) { each.nodes[0].keys = identity_of(5).keys; },
      [](NodeList& each) { each.nodes.edit().erase(each.nodes.begin()); }};
  for (const auto& change : changes) {
    auto amended = list;
    change(amended);
    EXPECT_FALSE(amend_node_list(signed_list(), amended, directory));
    EXPECT_EQ(verified(forced(amended, directory)).error().code, ErrorCode::not_allowed);
  }
}

TEST_F(NodeListAmendment, NeedsADelegationAndAListedDirectory) {
  ASSERT_TRUE(verified(forced(list, directory)));
  EXPECT_FALSE(verified(forced(list, relay)));
  EXPECT_FALSE(verified(forced(list, identity_of(9))));
  list.lease = Millis{0};
  EXPECT_FALSE(verified(forced(list, directory)));
}

TEST_F(NodeListAmendment, IsRefusedWithAnyByteChangedOrMissing) {
  const auto good = forced(list, directory);
  for (std::size_t i = 0; i < good.size(); ++i) {
    auto changed = good;
    changed[i] ^= 1U;
    EXPECT_FALSE(verified(changed)) << i;
    EXPECT_FALSE(verified(BytesView(good).first(i))) << i;
  }
}

TEST(NodeListVersion, ARootOutranksAChangeAndAChangeOutranksARenewal) {
  EXPECT_GT((NodeListVersion{2, 0, {}}), (NodeListVersion{1, 9, some_day}));
  EXPECT_GT((NodeListVersion{1, 1, {}}), (NodeListVersion{1, 0, some_day}));
}

}  // namespace
}  // namespace hearth::seal
