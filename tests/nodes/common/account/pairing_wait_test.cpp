#include "nodes/common/account/pairing_wait.hpp"

#include <gtest/gtest.h>

#include <cstddef>
#include <vector>

namespace hearth::cli::account {
namespace {

using PairingReply = Result<client::AccountReply>;

PairingReply offered_as(const char* code) {
  return client::AccountReply(directory::PairingOffered{code, 1000});
}
PairingReply refused_as(ErrorCode code) {
  return Error{code, {}};
}
PairingReply listed_account() {
  return client::AccountReply(client::DevicesListed{});
}

/// The outcome when directories give these replies in turn, and then the time is up.
ErrorCode pairing_outcome(const std::vector<PairingReply>& replies) {
  std::size_t next = 0;
  const auto account =
      wait_for_pairing({}, {[&](const auto& /*request*/) { return replies.at(next++); },
                            [](const auto& offered) { EXPECT_EQ(offered.code, "A"); },
                            [&] { return next < replies.size(); }});
  return account ? ErrorCode::none : account.error().code;
}

TEST(PairingWait, AsksAgainWhileAReplicaLacksTheApproval) {
  const auto approved = refused_as(ErrorCode::device_exists);
  EXPECT_EQ(pairing_outcome({offered_as("A"), approved, refused_as(ErrorCode::device_unknown),
                             approved, listed_account()}),
            ErrorCode::none);
}

TEST(PairingWait, FindsAnApprovalFromBeforeARestart) {
  EXPECT_EQ(pairing_outcome({refused_as(ErrorCode::device_exists), listed_account()}),
            ErrorCode::none);
}

TEST(PairingWait, TellsAnOvertakenPollFromAnExpiredCode) {
  EXPECT_EQ(pairing_outcome({offered_as("A"), offered_as("B"), refused_as(ErrorCode::device_exists),
                             listed_account()}),
            ErrorCode::none);
  EXPECT_EQ(pairing_outcome({offered_as("A"), offered_as("B"), offered_as("B"), listed_account()}),
            ErrorCode::pairing_unknown);
}

TEST(PairingWait, OutlastsAnElectionButNotARefusal) {
  EXPECT_EQ(pairing_outcome({offered_as("A"), refused_as(ErrorCode::no_quorum),
                             refused_as(ErrorCode::pairing_refused)}),
            ErrorCode::pairing_refused);
}

}  // namespace
}  // namespace hearth::cli::account
