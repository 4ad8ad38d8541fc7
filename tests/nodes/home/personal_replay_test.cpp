// Stored personal data keeps its meaning: each log replays to the snapshot in tests/golden/replays.
// The snapshots also pin each account's revision, to which playlist entries and links refer.

#include "actors/library/library_machine.hpp"
#include "messages/envelope/codec.hpp"
#include "storage/memory_event_log.hpp"
#include "storage/rocks_event_log.hpp"
#include "tests/support/drawn_records.hpp"
#include "tests/support/log_helpers.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include "checkout_paths.hpp"
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>

namespace hearth::home::personal_replay {
namespace {

std::filesystem::path golden_path(const std::string& name) {
  return std::filesystem::path(HEARTH_SOURCE_DIR) / "tests/golden" / name;
}

void expect_replay(const std::string& name, const PersonalLog& log) {
  PersonalSnapshot replayed;
  for (const auto& [account, data] : log.accounts()) {
    replayed.accounts.push_back(data.snapshot(account));
  }
  const auto bytes = encode(replayed);
  const auto path = golden_path("replays/" + name + ".bin");
  if (std::getenv("HEARTH_WRITE_GOLDEN") != nullptr && !std::filesystem::exists(path)) {
    std::ofstream(path, std::ios::binary) << test::text(bytes);
  }
  std::ifstream file(path, std::ios::binary);
  const auto kept = decode<PersonalSnapshot>(Bytes(std::istreambuf_iterator<char>(file), {}));
  ASSERT_TRUE(kept) << path;
  // It is encoded again, so that the schema may gain fields.
  EXPECT_TRUE(encode(kept.value()) == bytes) << name;
}

TEST(PersonalReplay, TheFolderOfEachReleaseGivesItsRecordedSnapshot) {
  int opened = 0;
  for (const auto& archive : std::filesystem::directory_iterator(golden_path("folders"))) {
    if (archive.path().extension() != ".xz") {
      continue;
    }
    const test::TempFolder folder;
    const auto unpack = "tar -xf '" + archive.path().string() + "' -C " + folder.path().string();
    ASSERT_EQ(std::system(unpack.c_str()), 0);
    test::SteppedEngine engine;
    const auto log = storage::RocksEventLog::open(
        {.folder = folder.path() / "site/home/log", .access = storage::LogAccess::read}, engine);
    ASSERT_TRUE(log) << archive;
    LibraryMachine library("home", {"/proc/self/cwd/media"}, {});
    ASSERT_TRUE(library.recover(*log.value())) << archive;
    expect_replay(archive.path().stem().stem(), library.personal().log());
    ++opened;
  }
  EXPECT_GE(opened, 11);
}

TEST(PersonalReplay, DrawnRecordsGiveTheirRecordedSnapshot) {
  storage::Append append{PersonalLog::stream, 0, drawn_records::draw_log(), {}, {}};
  test::SteppedEngine engine;
  storage::MemoryEventLog stored(engine);
  ASSERT_TRUE(test::commit(stored, engine, {append}));
  PersonalLog log;
  ASSERT_TRUE(log.recover(stored));
  expect_replay("drawn", log);
}

}  // namespace
}  // namespace hearth::home::personal_replay
