#include "actors/library/marks/personal_log.hpp"

#include "actors/home/home_ports.hpp"
#include "actors/library/entries/item_id.hpp"
#include "actors/library/marks/personal_budget.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/home/personal_changed.hpp"

#include <gtest/gtest.h>

#include <random>

namespace hearth::home {
namespace {

PersonalChanged numbered(PersonalEvent what, unsigned number, const AccountId& account = {}) {
  const ChangeId id{
      {1, static_cast<std::uint8_t>(number), static_cast<std::uint8_t>(number >> 8U)}};
  return {account, number, std::move(what), id};
}

Result<storage::Append> record(PersonalLog& log, const PersonalChanged& event) {
  if (const auto checked = log.of(event.account).check(event); !checked) {
    return checked.error();
  }
  log.add(event);
  return log.take_append();
}

TEST(PersonalLog, KeepsAccountsApartAndRecognisesARetry) {
  PersonalLog log;
  const AccountId guest{{7}};
  const auto play = numbered(CountPlay{ItemId{{1}}}, 5, guest);
  ASSERT_TRUE(record(log, play));
  EXPECT_TRUE(log.of(guest).has_applied(play.id));
  EXPECT_EQ(log.of(guest).marks().at(ItemId{{1}}), (PersonalMarks{0, 1, 5, 0}));
  EXPECT_FALSE(log.of({}).has_applied(play.id));
  EXPECT_TRUE(log.of({}).marks().empty());
}

TEST(PersonalLog, ARelinkAddsPlaysAndAnImportDoesNot) {
  PersonalData data;
  const ItemId old_copy{{1}};
  const ItemId new_copy{{2}};
  const PersonalChanged imported{
      .what = MarksImported{{{old_copy, {7, 3, 20, 500}}, {new_copy, {9, 2, 10, 0}}}}};
  data.apply(decode_record(encode_record(imported)).value());
  data.apply(imported);
  EXPECT_EQ(data.marks().at(old_copy), (PersonalMarks{7, 3, 20, 500}));
  data.apply(decode_record(encode_record({.what = ItemsRelinked{{{old_copy, new_copy}}}})).value());
  EXPECT_EQ(data.referenced(), std::vector{new_copy});
  EXPECT_EQ(data.marks().at(new_copy), (PersonalMarks{7, 5, 20, 500}));
}

TEST(PersonalLog, AFullPlaylistRefusesMoreAndLosesNothing) {
  PersonalLog log;
  const CreatePlaylist full{"Name", std::vector(playlist_items_max, ItemId{{2}})};
  const auto create = numbered(full, 1);
  ASSERT_TRUE(record(log, create));
  const auto extend = numbered(AppendEntries{playlist_of(create), {ItemId{{3}}}}, 2);
  EXPECT_EQ(record(log, extend).error().code, ErrorCode::value_invalid);
  EXPECT_EQ(log.of({}).playlists().at(playlist_of(create)).items, full.items);
}

TEST(PersonalLog, MoreMarksThanARecordCanHoldAreRefused) {
  PersonalLog log;
  MarksReplaced watched;
  for (std::size_t number = 0; number < playlist_items_max; ++number) {
    watched.marks.push_back({item_id_of("films", std::to_string(number)), {.play_count = 1}});
  }
  ASSERT_TRUE(decode_record(record(log, numbered(watched, 1)).value().records.at(0)));
  watched.marks.push_back({item_id_of("films", "another version"), {.play_count = 1}});
  EXPECT_EQ(record(log, numbered(watched, 2)).error().code, ErrorCode::value_invalid);
}

TEST(PersonalLog, AQueueIsCheckedAlsoIfItsEntryPushesOthersOutOfTheHistory) {
  auto saved = numbered(SaveQueue{{ItemId{{1}}}, 7}, 1);
  saved.forgotten = {ChangeId{{2}}};
  EXPECT_FALSE(PersonalData().check(saved));
}

TEST(PersonalLog, AnErasureLeavesNoRecordOfTheData) {
  PersonalLog log;
  const AccountId person{{7}};
  for (const auto& account : {AccountId{}, person}) {
    ASSERT_TRUE(record(log, numbered(CreatePlaylist{"Name"}, 1, account)));
  }
  log.add({.account = person, .what = AccountErased{}});
  const auto append = log.take_append();
  EXPECT_EQ(append.trim_below, 4U);
  const auto accounts = decode<PersonalSnapshot>(append.snapshot.value()).value().accounts;
  EXPECT_FALSE(PersonalData(accounts.at(0)).is_empty());
  EXPECT_TRUE(PersonalData(accounts.at(1)).is_empty());
}

TEST(PersonalBudget, DataThatWasStoredAboveItMayChangeButNotGrow) {
  CatalogueStore known;
  PersonalAccount stored;
  CatalogueEntry missing;
  missing.item.kind = ItemKind::audio;
  missing.item.artist.assign(1024, 'a');
  missing.item.album = missing.item.details.album_artist = missing.item.title = missing.item.artist;
  for (unsigned number = 0; number < 17'000; ++number) {
    missing.item.id = item_id_of("import", std::to_string(number));
    known.put(missing);
    stored.marks.push_back({missing.item.id, {1}});
  }
  const PersonalData data(stored);
  PersonalBudget budget;
  const auto allows = [&](const PersonalEvent& event) {
    return budget.charge({}, added_bytes({.what = event}, data), data, known).ok();
  };
  EXPECT_FALSE(allows({AddFavourite{ItemId{{1}}}}));
  EXPECT_FALSE(allows({CreatePlaylist{"New"}}));
  EXPECT_TRUE(allows({CountPlay{missing.item.id}}));
  EXPECT_TRUE(allows({RemoveFavourite{missing.item.id}}));
  EXPECT_TRUE(allows({SaveQueue{{missing.item.id}}}));
}

TEST(PersonalLog, TheLastSnapshotAndTheRecordsAfterItGiveTheSameState) {
  std::mt19937 random(20);
  PersonalLog log;
  PersonalData replayed;
  ItemId playlist;
  unsigned snapshots = 0;
  for (unsigned number = 1; number < 3000; ++number) {
    const ItemId item{{1, static_cast<std::uint8_t>(random() % 9)}};
    const std::vector items(random() % 400, item);
    const std::vector<PersonalEvent> commands{AddFavourite{item},
                                              RemoveFavourite{item},
                                              CountPlay{item},
                                              SetPosition{item, random() % 3},
                                              CreatePlaylist{"Name", items},
                                              EditPlaylist{playlist, "Other"},
                                              ReplaceEntries{playlist, items},
                                              AppendEntries{playlist, items},
                                              DeletePlaylist{playlist},
                                              SaveQueue{items}};
    const auto change = numbered(commands.at(random() % commands.size()), number);
    playlist = change.is<CreatePlaylist>() ? playlist_of(change) : playlist;
    const auto append = record(log, change);
    if (append && append.value().snapshot) {
      ++snapshots;
      replayed =
          PersonalData(decode<PersonalSnapshot>(*append.value().snapshot).value().accounts.at(0));
    } else if (append) {
      const auto event = decode_record(append.value().records.at(0));
      replayed.apply(event.value());
    }
  }
  EXPECT_GT(snapshots, 0U);
  EXPECT_EQ(replayed.snapshot({}), log.of({}).snapshot({}));
}

}  // namespace
}  // namespace hearth::home
