// Which ends of a login count as a revocation, on which a browser erases what it has kept.

#include "actors/access/access_machine.hpp"
#include "actors/access/grant_log.hpp"
#include "actors/access/grant_rules.hpp"
#include "tests/support/identities.hpp"
#include "tests/support/machine_bench.hpp"

#include <gtest/gtest.h>

namespace hearth::home {
namespace {

class LoginEnd : public ::testing::Test {
 public:
  LoginEnd() { disk.write(log.record({{{.id = login, .name = "Phone"}}, {}})); }

  [[nodiscard]] AccessMachine restarted() const {
    AccessMachine machine(hearth::testing::identity_of(1));
    EXPECT_TRUE(machine.recover(disk.log));
    return machine;
  }
  Result<AccessShown> ask(const AccessCommand& command) {
    return restarted().answer({command}, AccessCaller::of(local_token()), context, appends);
  }
  bool is_revoked() {
    for (const auto& append : appends) {
      disk.write(append);
    }
    return is_revocation(ask(CheckGrant{login}).error());
  }

  const GrantId login{{1}};
  Standing standing = Standing::valid;
  AccessContext context{.standing = [this](const Grant&) { return standing; },
                        .find_item = {},
                        .add_findings = [](Grant&) {}};
  test::Disk disk;
  GrantLog log{AccessMachine::stream};
  AccessMachine::Appends appends;
};

TEST_F(LoginEnd, TheOwnersWordIsARevocation) {
  ASSERT_TRUE(ask(RevokeGrant{GrantKind::login, login}));
  EXPECT_TRUE(is_revoked());
}

TEST_F(LoginEnd, TheEndOfAShareOrADeviceIsARevocation) {
  standing = Standing::ended;
  restarted().review(context, appends);
  EXPECT_TRUE(is_revoked());
}

TEST_F(LoginEnd, AnExpiryIsNoRevocation) {
  context.time += login_idle_max;
  EXPECT_FALSE(is_revoked());
}

TEST_F(LoginEnd, ARestoreIsNoRevocation) {
  disk.write(log.end_credentials());
  EXPECT_FALSE(is_revoked());
}

TEST_F(LoginEnd, TheOldestRevocationIsForgottenAtTheLimit) {
  disk.write(log.revoke({login}));
  for (std::size_t at = 0; at < GrantLog::revoked_max; ++at) {
    ASSERT_TRUE(log.was_revoked(login));
    const GrantId other{{2, static_cast<std::uint8_t>(at), static_cast<std::uint8_t>(at >> 8U)}};
    disk.write(log.record({{{.id = other, .name = "Other"}}, {}}));
    disk.write(log.revoke({other}));
  }
  EXPECT_FALSE(is_revoked());
}

}  // namespace
}  // namespace hearth::home
