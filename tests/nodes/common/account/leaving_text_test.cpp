// What people get when they leave: their data, and how far its erasure is.

#include "messages/base/limits.hpp"
#include "nodes/common/account/closing.hpp"
#include "nodes/common/account/export_text.hpp"
#include "tests/support/account_desk.hpp"
#include "tests/support/identities.hpp"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <string>

namespace hearth::cli::account {
namespace leaving_text_test {

using directory::DeviceKind;
using hearth::testing::identity_of;
using nlohmann::json;
using namespace std::chrono_literals;

const auto owner = identity_of(2);
const auto attic = identity_of(3);
const auto carrier = identity_of(4);
constexpr WallTime then{Millis{1'800'000'000'000}};  // 2027-01-15T08:00:00Z

TEST(ClosedAccountText, SaysUntilWhenItIsErased) {
  const ClosedAccount closed{AccountId{{7}}, then};
  const auto early = to_table(closed, then + 1h);
  EXPECT_NE(early.find("deleted at 2027-01-15T08:00:00Z"), std::string::npos) << early;
  EXPECT_NE(early.find("erasing: over at 2027-01-22T08:00:00Z"), std::string::npos) << early;
  const auto late = to_table(closed, then + limits::erasure_max);
  EXPECT_NE(late.find("state     erased\n"), std::string::npos) << late;
  EXPECT_EQ(json::parse(to_json(closed, then + 1h)).at("state"), "erasing");
  EXPECT_EQ(json::parse(to_json(closed, then + limits::erasure_max)).at("state"), "erased");
}

TEST(AccountExportText, HasWhatDirectoriesKeepAndItsProof) {
  hearth::testing::ChainBook book(owner);
  book.enrol(attic, DeviceKind::home, owner);
  book.add(directory::ShareGranted{AccountId{{7}}, attic.id, {}, 0}, owner);
  AccountExport all;
  all.account.account = book.account();
  all.account.name = "demo \"at\" home";
  all.account.devices = {{owner.keys, DeviceKind::manager, "pc"},
                         {attic.keys, DeviceKind::home, "attic"}};
  all.account.shares = {{3, {AccountId{{7}}, attic.id, {}, 0}}};
  all.events = book.events();
  all.homes.homes = {{attic.keys, {carrier.id}}};
  all.homes.granters = {{AccountId{{8}}, "friends", 5}};
  all.page.profile.display_name = "The Demos";
  all.page.sessions = {{SessionId{{5}}, owner.id, true, false, 1'800'000'000'000, 3, 7}};
  all.usage.used = {1000, 10};

  const auto read = json::parse(to_json(all, owner.id, then));
  EXPECT_EQ(read.at("exported"), "2027-01-15T08:00:00Z");
  EXPECT_EQ(read.at("account").at("name"), "demo \"at\" home");
  ASSERT_EQ(read.at("devices").size(), 2U);
  EXPECT_EQ(read.at("devices")[1].at("signingKey"), to_text(attic.keys.signing));
  ASSERT_EQ(read.at("shares").size(), 1U);
  EXPECT_EQ(read.at("homes")[0].at("superPeers")[0], to_text(carrier.id));
  EXPECT_EQ(read.at("sharedBy")[0].at("name"), "friends");
  EXPECT_EQ(read.at("profile").at("displayName"), "The Demos");
  ASSERT_EQ(read.at("sessions").size(), 1U);
  EXPECT_EQ(read.at("sessions")[0].at("device"), to_text(owner.id));
  EXPECT_EQ(read.at("sessions")[0].at("used"), "2027-01-15T08:00:00Z");
  EXPECT_EQ(read.at("usage").at("toPlayers"), 1000);
  ASSERT_EQ(read.at("events").size(), 3U);
  for (std::size_t i = 0; i < 3; ++i) {
    const auto& event = book.events()[i].event;
    EXPECT_EQ(read.at("events")[i].at("body"), to_hex(event.body));
    EXPECT_EQ(read.at("events")[i].at("signature"), to_text(event.signature));
  }
}

}  // namespace leaving_text_test
}  // namespace hearth::cli::account
