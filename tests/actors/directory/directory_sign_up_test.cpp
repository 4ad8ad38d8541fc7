// A directory whose node list has a sign-up key creates accounts only by invitation.

#include "messages/seal/sign_up.hpp"
#include "tests/support/directory_fixture.hpp"
#include "tests/support/identities.hpp"

#include <gtest/gtest.h>

namespace hearth::directory {
namespace {

using namespace hearth::directory::testing;

struct DirectorySignUp : DirectoryFixture {};

TEST_F(DirectorySignUp, NeedsTheDevicesOwnProofOfTheCurrentInvitation) {
  const seal::SignUpSecret current{{1}};
  const seal::SignUpSecret replaced{{2}};
  auto nodes = node_list();
  nodes.sign_up_key = seal::sign_up_key_of(current);
  bench->step(leads);
  bench->step(NodesListed{nodes});

  const auto invited = hearth::testing::identity_of(100);
  AppendEvent opening = opening_by(invited, "invited");
  for (const auto& proof : {Signature{}, seal::prove_sign_up(replaced, invited.id),
                            seal::prove_sign_up(current, hearth::testing::identity_of(101).id)}) {
    opening.sign_up_proof = proof;
    EXPECT_EQ(outcome<EventAppended>(invited, opening), ErrorCode::not_allowed);
  }
  opening.sign_up_proof = seal::prove_sign_up(current, invited.id);
  EXPECT_EQ(outcome<EventAppended>(invited, opening), ErrorCode::none);
}

}  // namespace
}  // namespace hearth::directory
