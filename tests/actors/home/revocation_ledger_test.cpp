#include "actors/home/revocation_ledger.hpp"

#include "messages/home/library_question.hpp"

#include <gtest/gtest.h>

#include <string>

namespace hearth::home {
namespace {

TEST(RevocationLedger, RemovedHistoryEntriesPushOutNoEndedGrant) {
  Revocations known{{"grant/phone", Revocation{1}}};
  for (int batch = 0; batch < 86; ++batch) {
    Revocations removed;
    for (int entry = 100 * batch; entry < 100 * (batch + 1); ++entry) {
      removed["removed/" + std::to_string(entry)] = {2 + entry};
    }
    merge_revocations(known, removed);
  }
  EXPECT_TRUE(known.contains("grant/phone"));
  EXPECT_TRUE(known.contains("removed/8599"));
  EXPECT_FALSE(known.contains("removed/0"));
  EXPECT_TRUE(merge_revocations(known, {{"removed/0", Revocation{2}}}).news.empty());
}

TEST(RevocationLedger, OnlyTheAnswerOfARevocationWaitsForTheRecord) {
  RevocationLedger ledger({.is_kept = true});
  Effects<HomeCommand> effects;
  ledger.note(AccessQuestion{ErasePerson{"Ben"}}, {}, 0, WallTime(Millis(5)), effects);
  ledger.send(LocalAnswer{1, LibraryAnswer(AccessShown{})}, effects);
  ledger.send(LocalAnswer{2, LibraryAnswer(AccessShown{})}, effects);
  ASSERT_EQ(effects.commands.size(), 2U);
  const auto id = std::get<RecordRevocations>(effects.commands[0]).id;
  EXPECT_EQ(std::get<LocalAnswer>(effects.commands[1]).id, 2U);

  ledger.take({id, Error{ErrorCode::disk_full, ""}}, effects);
  ASSERT_EQ(effects.commands.size(), 3U);
  const auto& late = std::get<LocalAnswer>(effects.commands[2]);
  EXPECT_EQ(late.id, 1U);
  EXPECT_EQ(late.answer.error().code, ErrorCode::disk_full);
}

}  // namespace
}  // namespace hearth::home
