#include "actors/library/catalogue/catalogue_log.hpp"

#include "messages/envelope/codec.hpp"
#include "tests/support/stored_library.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace hearth::home {
namespace {

using testing::id_at;
using testing::media_root;
using testing::track_at;

class CatalogueLogTest : public ::testing::Test, protected testing::StoredLibrary {
 protected:
  void restart() {
    machine = CatalogueMachine({media_root});
    log = CatalogueLog(10);
    ASSERT_TRUE(log.recover(disk.log, machine));
    index.restore(machine);
  }

  void expect_same_after_restart() {
    const auto before = machine.snapshot();
    restart();
    EXPECT_EQ(machine.snapshot(), before);
  }

  void write_record(const CatalogueEvent& event, std::optional<Bytes> snapshot = {}) {
    disk.write({CatalogueLog::stream, 0, {encode(event)}, {}, std::move(snapshot), 0});
  }

  /// A whole-catalogue snapshot and a record after it.
  void write_earlier_form() {
    CatalogueSnapshot whole;
    whole.entries = {track_at("a.mp3")};
    whole.gone = {{id_at("gone.mp3"), 7}};
    whole.rejected = {{id_at("broken.mp3"), 1, 2, 3}};
    write_record(ItemAdded{track_at("a.mp3")}, encode(whole));
    write_record(ItemAdded{track_at("b.mp3")});
  }
};

TEST_F(CatalogueLogTest, EveryFieldSurvivesTheStoreAndARestart) {
  auto entry = track_at("a/b.mkv", {"artist",
                                    "album",
                                    1,
                                    {"band",
                                     "genre",
                                     {{"composer", "Bach"}, {"mood", "calm"}},
                                     2,
                                     3,
                                     true,
                                     -4,
                                     "matroska",
                                     "aac",
                                     "h264",
                                     5,
                                     6,
                                     7,
                                     8,
                                     9,
                                     {{"en", "full", true, 10}}}});
  entry.item.width = 11;
  entry.item.height = 12;
  entry.item.taken_at_s = 0;
  entry.item.size = 13;
  entry.item.added_at_ms = 14;
  entry.item.version.bytes[0] = 15;
  entry.item.mime = "video/x-matroska";
  entry.item.extension = "mkv";
  entry.item.art_extension = "jpg";
  entry.art_path = "a/\xFF.jpg";
  entry.keywords = "words";
  entry.subtitle_paths = {"a/b.srt"};
  entry.playlist = {"x", "y"};
  entry.mtime_ns = -16;
  entry.inode = 17;
  entry.probe_version = 18;
  entry.fingerprint = 19;
  put({entry});
  restart();
  EXPECT_EQ(machine.find(entry.item.id), entry);
}

TEST_F(CatalogueLogTest, RowsFollowMovesRemovalsAndReturnsAndTheLogIsTrimmed) {
  for (int i = 0; i < 12; ++i) {
    auto moved = track_at(std::to_string(i % 3) + "/a.mp3");
    moved.item.id = id_at("first.mp3");
    put({moved, track_at("b.mp3")});
    expect_same_after_restart();
    apply({ItemRemoved{id_at("b.mp3")}, FileRejected{id_at("b.mp3"), 1, 2, 3}});
    expect_same_after_restart();
  }
  EXPECT_FALSE(
      disk.log.replay(CatalogueLog::stream, 20, [](auto, auto) { return Result<void>(); }));
}

TEST_F(CatalogueLogTest, TheNextChangeConvertsAnEarlierLogWhichEarlierVersionsThenRefuse) {
  write_earlier_form();
  restart();
  put({track_at("c.mp3")});
  EXPECT_FALSE(decode<CatalogueSnapshot>(disk.log.snapshot(CatalogueLog::stream).value()->state));
  expect_same_after_restart();
  EXPECT_EQ(machine.store().size(), 3U);
  EXPECT_TRUE(machine.store().gone().contains(id_at("gone.mp3")));
  EXPECT_TRUE(machine.store().rejected().contains(id_at("broken.mp3")));
}

TEST_F(CatalogueLogTest, RowsOfAnInterruptedConversionNeverCount) {
  write_earlier_form();
  restart();
  const CatalogueEvent lost = ItemAdded{track_at("lost.mp3")};
  machine.apply(lost);
  storage::Append torn;
  torn.stream = CatalogueLog::stream;
  torn.staged = log.record({lost}, machine.store(), machine.take_changes()).staged;
  ASSERT_EQ(torn.staged.size(), 5U);
  disk.write(torn);
  write_record(ItemRemoved{id_at("a.mp3")});  // By the earlier version, which still starts.
  restart();
  EXPECT_EQ(machine.store().size(), 1U);
  put({track_at("c.mp3")});
  expect_same_after_restart();
}

TEST_F(CatalogueLogTest, ALaterFormIsRefused) {
  const std::string marker = "hearth catalogue rows 2";
  write_record(ItemRemoved{id_at("a.mp3")}, Bytes(marker.begin(), marker.end()));
  EXPECT_EQ(log.recover(disk.log, machine).error().code, ErrorCode::format_newer);
}

}  // namespace
}  // namespace hearth::home
