#include "actors/access/rights.hpp"

#include <gtest/gtest.h>

namespace hearth::home {
namespace {

TEST(Rights, AnEmptyGrantAllowsNothing) {
  const auto rights = rights_of(Grant{});
  EXPECT_EQ(rights, Rights{});
  EXPECT_FALSE(rights.is_owner() || rights.is_household() || rights.manages_grants());
}

TEST(Rights, TheLocalTokenIsTheOwnerAndNoStoredGrantPassesForIt) {
  auto token = local_token();
  EXPECT_EQ(rights_of(token).kind, UserKind::local);
  EXPECT_TRUE(rights_of(token).is_owner());
  token.id = GrantId{{1}};
  EXPECT_EQ(rights_of(token), Rights{});
}

TEST(Rights, ALoginOrAppPasswordActsForItsHolder) {
  for (const auto kind : {GrantKind::login, GrantKind::app_password}) {
    const bool is_app = kind == GrantKind::app_password;
    Grant grant{.id = GrantId{{1}}, .kind = kind};
    EXPECT_EQ(rights_of(grant), (Rights{UserKind::owner, is_app}));
    grant.person = "Ben";
    EXPECT_EQ(rights_of(grant), (Rights{UserKind::person, is_app}));
    grant.account = AccountId{{2}};
    EXPECT_EQ(rights_of(grant), (Rights{UserKind::guest, is_app}));
  }
}

TEST(Rights, NoOtherGrantOfTheOwnerManagesAnything) {
  for (const auto kind : {GrantKind::link, GrantKind::invitation, GrantKind::request,
                          GrantKind::person, GrantKind::screen}) {
    const auto rights = rights_of({.id = GrantId{{1}}, .kind = kind});
    EXPECT_FALSE(rights.is_owner() || rights.manages_grants());
    EXPECT_EQ(rights.is_household(), kind == GrantKind::screen);
  }
}

}  // namespace
}  // namespace hearth::home
