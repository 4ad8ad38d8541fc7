#include "actors/home/home_machine.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "messages/home/library_question.hpp"
#include "tests/support/stored_library.hpp"

#include <gtest/gtest.h>

#include <map>
#include <random>
#include <string>
#include <vector>

namespace hearth::home {
namespace {

using testing::id_at;
using testing::media_root;
using testing::titles_in;
using testing::track_at;

class PersonalViews : public ::testing::Test {
 public:
  void SetUp() override {
    stored.put({track_at("open/b.mp3", {"X", "Mix", 1}), track_at("open/a.mp3", {"Y", "Mix", 2}),
                track_at("closed/c.mp3", {"X", "Solo", 1})});
    ASSERT_TRUE(library.recover(stored.disk.log));
  }

  Result<ItemsPage> ask(const LibraryQuestion& question) {
    HomeEffects effects;
    caller.now += Millis(1);
    const auto answer = library.answer(question, caller, effects);
    return answer ? Result<ItemsPage>(std::get<ItemsPage>(answer.value())) : answer.error();
  }
  Result<ItemsPage> try_change(PersonalChange wanted) {
    wanted.id.bytes[0] = ++changes;
    return ask(wanted);
  }
  Item change(const PersonalChange& wanted) { return try_change(wanted).value().items.at(0); }
  std::string list(View view) { return titles_in(ask(BrowseItems{view_id(view), "", 500})); }

  testing::StoredLibrary stored;
  LibraryMachine library{"attic", {media_root}, seal::SecretKey()};
  LibraryCaller caller{LibraryScope::all()};
  std::uint8_t changes = 0;
  const ItemId a = id_at("open/a.mp3");
  const ItemId b = id_at("open/b.mp3");
  const ItemId c = id_at("closed/c.mp3");
};

TEST_F(PersonalViews, AnAudiobookOfSeveralFilesIsContinuedInOnePlace) {
  stored.put({track_at("book/1.mp3", {"X", "Book", 1, {.is_audiobook = true}}),
              track_at("book/2.mp3", {"X", "Book", 2, {.is_audiobook = true}})});
  ASSERT_TRUE(library.recover(stored.disk.log));
  const auto stop_in = [this](const ItemId& file, bool is_bookmark) {
    return change({SetPosition{file, 5000, is_bookmark}});
  };
  stop_in(a, false);
  stop_in(id_at("book/1.mp3"), false);
  EXPECT_EQ(stop_in(id_at("book/2.mp3"), false).context.marks.position_ms, 5000U);
  EXPECT_EQ(list(View::resume), "2|a");
  stop_in(id_at("book/1.mp3"), true);
  EXPECT_EQ(list(View::resume), "1|2|a");
}

/// A book of three files of five minutes each.
class BookHistory : public PersonalViews {
 public:
  using Places = std::map<ItemId, std::uint64_t>;

  void SetUp() override {
    for (std::uint32_t number = 1; number <= 3; ++number) {
      auto part = track_at("book/" + std::to_string(number) + ".mp3",
                           {"X", "Book", number, {.is_audiobook = true}});
      part.item.duration_ms = 300'000;
      parts.push_back(part.item.id);
      stored.put({part});
    }
    ASSERT_TRUE(library.recover(stored.disk.log));
  }

  std::vector<HistoryStep> history() {
    return ask(BrowseItems{{}, "", 500, {.lists_history = true}}).value().history;
  }
  void undo(const HistoryStep& step) { change({UndoChange{step.item, step.id}}); }
  Places places() {
    Places found;
    for (const auto& part : parts) {
      const auto item = ask(ShowItem{part}).value().items.at(0);
      if (item.context.marks.position_ms != 0) {
        found[part] = item.context.marks.position_ms;
      }
    }
    return found;
  }

  std::vector<ItemId> parts;
};

TEST_F(BookHistory, UndoingAnUndoEndsThePlaceInALaterPart) {
  change({SetPosition{parts[1], 290'000}});
  change({SetPosition{parts[0], 10'000}});
  undo(history().at(0));
  const auto undone = history().at(0);
  ASSERT_TRUE(undone.is_undo);
  change({SetPosition{parts[2], 5000}});
  undo(undone);
  EXPECT_EQ(places(), (Places{{parts[0], 10'000}}));
}

TEST_F(BookHistory, UndoingAnyDrawnStepLeavesThePlaceThatItNamesAndNoOther) {
  std::mt19937 random(1);
  for (int round = 0; round < 200; ++round) {
    const auto steps = history();
    if (steps.empty() || random() % 2 == 0) {
      change({SetPosition{parts[random() % parts.size()], 1000 + random() % 290'000}});
      continue;
    }
    const auto& step = steps[random() % std::min<std::size_t>(steps.size(), 5)];
    undo(step);
    const auto promised = step.file.is_zero() ? Places{} : Places{{step.file, step.position_ms}};
    ASSERT_EQ(places(), promised) << "round " << round;
  }
}

TEST_F(PersonalViews, APlaylistExpandsContainersAndPagesThroughRepeats) {
  const auto made =
      change({CreatePlaylist{"Mine", {b, id_at("open"), group_id(Collection::artist, "X")}}});
  EXPECT_EQ(made.context.child_count, 5U);
  const auto first = ask(BrowseItems{made.id, "", 1});
  EXPECT_EQ(titles_in(ask(BrowseItems{made.id, first.value().next, 9})), "b|a|c|b");
  EXPECT_EQ(titles_in(ask(SearchItems{"mine", "", 9, view_id(View::playlists)})), "Mine");
  EXPECT_EQ(try_change({SaveQueue{std::vector(2001, made.id)}}).error().code,
            ErrorCode::value_invalid);
  caller.account.bytes[0] = 1;
  EXPECT_EQ(list(View::playlists), "");
  EXPECT_EQ(ask(ShowItem{made.id}).error().code, ErrorCode::item_unknown);
}

TEST_F(PersonalViews, MarksOrderTheirViews) {
  for (const auto& id :
       {a, group_id(Collection::album, "Solo", "X"), group_id(Collection::artist, "Y")}) {
    change({AddFavourite{id}});
  }
  for (const auto& id : {a, a, b}) {
    change({CountPlay{id}});
  }
  EXPECT_EQ(list(View::resume), "");
  EXPECT_EQ(change({SetPosition{c, 70}}).context.marks.position_ms, 70U);
  EXPECT_EQ(list(View::resume), "c");
  EXPECT_EQ(list(View::favourites), "Y|Solo|a");
  EXPECT_EQ(list(View::history), "c|b|a");
  EXPECT_EQ(list(View::most_played), "a|b");
  caller.scope = LibraryScope({{media_root, "open"}});
  EXPECT_EQ(list(View::favourites), "Y|a");
  EXPECT_EQ(try_change({SaveQueue{{id_at("closed")}}}).error().code, ErrorCode::item_unknown);
}

TEST_F(PersonalViews, TheQueueIndexCountsOnlyVisibleEntries) {
  const auto queue = change({SaveQueue{{c, a, c, b}, 3, 500}});
  EXPECT_EQ(queue.context.queue_index, 3U);
  EXPECT_EQ(queue.context.marks.played_at_ms, 1);
  const auto open = ask(ShowItem{queue.id, {id_at("open")}}).value().items.at(0).context;
  EXPECT_EQ(open.queue_index, 1U);
  EXPECT_EQ(open.marks.position_ms, 500U);
  const auto closed = ask(ShowItem{queue.id, {id_at("closed")}}).value().items.at(0).context;
  EXPECT_EQ(closed.queue_index, 1U);
  EXPECT_EQ(closed.marks.position_ms, 0U);
}

TEST_F(PersonalViews, WithinNarrowsListsAndStreamsAndNeverWidens) {
  change({CreatePlaylist{"Private", {c}}});
  EXPECT_EQ(titles_in(ask(BrowseItems{view_id(View::playlists), "", 9, {}, {id_at("open")}})), "");
  const auto streams = [this](const ItemId& item, const ItemId& folder) {
    StreamRequest request;
    request.item = item;
    request.within = {folder};
    return library.find(request, caller.scope).header.error == 0;
  };
  EXPECT_TRUE(streams(c, id_at("closed")));
  EXPECT_FALSE(streams(c, id_at("open")));
  EXPECT_FALSE(streams(c, id_at("nowhere")));
  caller.scope = LibraryScope({{media_root, "open"}});
  EXPECT_FALSE(streams(c, id_at("closed")));
}

}  // namespace
}  // namespace hearth::home
