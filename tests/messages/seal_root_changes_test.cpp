#include "messages/link/list_download.hpp"
#include "messages/seal/join_token.hpp"
#include "messages/seal/root_changes.hpp"
#include "tests/support/golden_file.hpp"
#include "tests/support/identities.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <limits>
#include <random>

namespace hearth::seal::root_changes_test {
namespace {

using testing::identity_of;
using Keys = std::array<Identity, 2>;

RootKeys public_of(const Keys& keys) {
  return {keys[0].keys.signing, keys[1].keys.signing};
}

/// A list of one directory, whose region tells who wrote it.
Bytes list_by(const Identity& signer, std::uint64_t serial, const char* region = "operator") {
  NodeList list{serial, testing::some_day, {}, Millis{1000}};
  list.nodes.push_back({identity_of(90).keys, Role::directory, region, {{"a", 1}}, {}, true});
  return sign_node_list(list, signer.signing_seed);
}

/// Follower holds a list by the rule that every holder of lists applies.
struct Follower {
  RootKeys pinned;
  Bytes bytes;
  NodeList list = verify_node_list(bytes, pinned, {}).value();

  bool offer(BytesView offered) {
    auto whole = with_root_changes(offered, bytes);
    const auto verified = verify_node_list(whole, pinned, {});
    if (!verified || !outranks(whole, verified.value().version(), bytes, list.version())) {
      return false;
    }
    bytes = std::move(whole);
    list = verified.value();
    return true;
  }
};

struct RootChanges : ::testing::Test {
  /// Replaces the key at `place`. The other one signs the list.
  const Bytes& replace(std::size_t place) {
    const auto present = keys.back();
    auto next = present;
    next.at(place) = identity_of(static_cast<std::uint8_t>(10 + keys.size()));
    const auto chain = add_root_change(lists.back(), founding, present, next);
    const auto list = list_by(next.at(1 - place), first_serial_of(keys.size()));
    keys.push_back(next);
    return lists.emplace_back(with_root_changes(list, chain));
  }

  /// Something that a thief can make of `stolen`, keys of their own, and all public lists.
  Bytes forgery(const Identity& stolen, std::mt19937_64& random) const {
    const std::array held{stolen, identity_of(70), identity_of(71)};
    const auto any_key = [&] { return held.at(random() % held.size()); };
    const auto any_list = [&] { return lists[random() % lists.size()]; };
    const std::array<std::uint64_t, 4> serials{8, first_serial_of(random() % 6), random(),
                                               std::numeric_limits<std::uint64_t>::max()};
    auto chain = any_list();
    for (auto added = random() % 3; added > 0; --added) {
      // The thief may name a true key, but signs for it with another.
      auto next = Keys{any_key(), any_key()};
      auto present = Keys{any_key(), any_key()};
      for (auto* claimed : {&next, &present}) {
        if (const auto place = random() % 3; place < 2) {
          claimed->at(place).keys = keys[random() % keys.size()].at(place).keys;
        }
      }
      const auto origin = random() % 2 == 0 ? founding : public_of({any_key(), any_key()});
      chain = add_root_change(chain, origin, present, next);
    }
    const auto replayed = any_list();
    const auto plain = split_root_changes(replayed).list;
    const auto own = list_by(any_key(), serials.at(random() % serials.size()), "thief");
    return with_root_changes(random() % 4 == 0 ? plain : BytesView(own), chain);
  }

  std::vector<Keys> keys{{identity_of(1), identity_of(2)}};  ///< By generation.
  RootKeys founding = public_of(keys.front());
  std::vector<Bytes> lists{list_by(keys.front()[1], 7)};  ///< The operator's, by generation.
  Follower home{founding, lists.front()};
};

TEST_F(RootChanges, AThiefWithOneKeyChangesNoRootAndLosesInAnyOrderOfDelivery) {
  int taken_from_thief = 0;
  for (std::uint64_t seed = 1; seed <= 150; ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937_64 random(seed);
    keys.resize(1);
    lists.resize(1);
    for (auto earlier = random() % 3; earlier > 0; --earlier) {
      replace(random() % 2);
    }
    const auto joined = random() % keys.size();
    Follower node{public_of(keys[random() % (joined + 1)]), lists[joined]};
    const auto place = random() % 2;
    const auto stolen = keys.back().at(place);
    replace(place);
    for (auto later = random() % 2; later > 0; --later) {
      replace(random() % 2);
    }
    std::vector<Bytes> deliveries{lists.back(), lists[random() % lists.size()]};
    std::generate_n(std::back_inserter(deliveries), 24, [&] { return forgery(stolen, random); });
    std::ranges::shuffle(deliveries, random);
    for (const auto& delivery : deliveries) {
      const auto before = generation_of(node.bytes);
      const bool is_taken = node.offer(delivery);
      taken_from_thief += is_taken && node.list.nodes.front().region == "thief" ? 1 : 0;
      ASSERT_TRUE(continues_roots(lists.back(), node.bytes)) << "these are not the true root keys";
      ASSERT_GE(generation_of(node.bytes), before);
    }
    ASSERT_EQ(to_hex(split_root_changes(node.bytes).list),
              to_hex(split_root_changes(lists.back()).list));
    ASSERT_EQ(generation_of(node.bytes), keys.size() - 1);
  }
  EXPECT_GT(taken_from_thief, 20) << "the thief must really lead nodes astray before the change";
}

TEST_F(RootChanges, IsTheGoldenOne) {
  EXPECT_EQ(to_hex(replace(0)),
            to_hex(testing::read_golden("seal/root_changes.hex").at("node_list")));
}

TEST_F(RootChanges, AHomeThatWasOffTakesTheLongestChainAtOnce) {
  while (keys.size() <= root_changes_max) {
    replace(keys.size() % 2);
  }
  ASSERT_TRUE(home.offer(lists.back()));
  EXPECT_EQ(verify_root_changes(home.bytes, founding).value(), public_of(keys.back()));
}

TEST_F(RootChanges, BothPresentKeysSignListsAndTheRemovedOneDoesNot) {
  ASSERT_TRUE(home.offer(replace(0)));
  EXPECT_FALSE(home.offer(list_by(keys[0][0], first_serial_of(1) + 1)));
  EXPECT_TRUE(home.offer(list_by(keys[1][0], first_serial_of(1) + 1)));
  EXPECT_TRUE(home.offer(list_by(keys[1][1], first_serial_of(1) + 2)));
}

TEST_F(RootChanges, WhoeverCollectsBothOldKeysCannotLeadAFollowerBack) {
  ASSERT_TRUE(home.offer(replace(0)));
  const Keys own{identity_of(70), identity_of(71)};
  auto fork = add_root_change({}, founding, keys.front(), own);
  fork = add_root_change(fork, founding, own, {own[1], own[0]});
  const auto forged = with_root_changes(list_by(own[0], first_serial_of(2)), fork);
  ASSERT_TRUE(verify_node_list(forged, founding, {}));
  EXPECT_FALSE(home.offer(forged));
}

TEST_F(RootChanges, AnEarlierListOfTheKeptKeyIsRefusedBehindTheChain) {
  EXPECT_FALSE(home.offer(with_root_changes(list_by(keys[0][1], 3), replace(0))));
}

TEST_F(RootChanges, AChangeWithoutTheOldKeysCountsOnlyWhereTheNewOnesArePinned) {
  const Keys fresh{identity_of(30), identity_of(31)};
  const auto list = with_root_changes(list_by(fresh[0], first_serial_of(1)),
                                      add_root_change(lists.back(), founding, {}, fresh));
  EXPECT_FALSE(home.offer(list));
  EXPECT_TRUE(verify_node_list(list, public_of(fresh), {}));
}

TEST_F(RootChanges, EveryChangedOrMissingByteIsRefused) {
  const auto good = replace(0);
  for (std::size_t at = 0; at < split_root_changes(good).changes.size(); ++at) {
    auto bad = good;
    bad[at] ^= 1U;
    EXPECT_FALSE(verify_node_list(bad, founding, {})) << at;
    EXPECT_FALSE(verify_node_list(BytesView(good).first(at), founding, {})) << at;
  }
}

TEST_F(RootChanges, AnAmendmentKeepsTheChain) {
  ASSERT_TRUE(home.offer(replace(0)));
  auto amended = home.list;
  ++amended.revision;
  const auto bytes = amend_node_list(home.bytes, amended, identity_of(90)).value();
  EXPECT_EQ(verify_node_list(bytes, founding, {}).value(), amended);
  EXPECT_EQ(root_list_of(bytes), home.list);
}

TEST_F(RootChanges, ADownloadBeginsWithTheAnswerThatEarlierReleasesRead) {
  const link::ListDownload download{founding, replace(0)};
  const auto plain = split_root_changes(download.signed_list).list;
  const auto earlier = link::encode_list_download({founding, {plain.begin(), plain.end()}});
  const auto answer = link::encode_list_download(download);
  EXPECT_EQ(to_hex(BytesView(answer).first(earlier.size())), to_hex(earlier));
  EXPECT_EQ(link::decode_list_download(answer).value(), download);
  EXPECT_FALSE(link::decode_list_download(BytesView(answer).first(answer.size() - 1)).value());
}

}  // namespace
}  // namespace hearth::seal::root_changes_test
