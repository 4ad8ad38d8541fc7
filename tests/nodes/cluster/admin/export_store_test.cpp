// What a store of exports has, what comes next, and what can be had back, on real files.

#include "nodes/cluster/admin/key_file.hpp"
#include "nodes/cluster/admin/store_folder.hpp"
#include "nodes/cluster/admin/store_plan.hpp"
#include "nodes/common/support/files/files.hpp"
#include "tests/support/export_samples.hpp"
#include "tests/support/log_helpers.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <filesystem>

namespace hearth::cli::exports {
namespace {

using ::hearth::testing::directories_of;
using ::hearth::testing::header_of;
using ::hearth::testing::identity_of;
using ::hearth::testing::some_day;
using replication::ExportHeader;
using replication::ExportPiece;

constexpr std::chrono::hours day{24};

/// An export.
std::string named(int number) {
  return "0000000" + std::to_string(number) + "-20270115T080000Z-0000000a";
}

/// A whole state, and changes that follow it.
class ExportStore : public ::testing::Test {
 protected:
  void SetUp() override {
    add(header_of(named(1), "", 0, 5));
    add(header_of(named(2), named(1), 5, 7));
    add(header_of(named(3), named(2), 7, 9));
  }
  void add(const ExportHeader& header, std::uint8_t exporter = 1, std::uint8_t reader = 9) {
    replication::ExportSealer sealer(header, identity_of(exporter),
                                     identity_of(reader).keys.exchange);
    auto bytes = sealer.begin();
    for (const auto& more : {sealer.add({GroupId{0}, true, test::bytes(header.name)}),
                             sealer.add({GroupId{1}, true, test::bytes("other")}), sealer.end()}) {
      bytes.insert(bytes.end(), more.begin(), more.end());
    }
    ASSERT_TRUE(write_file(path(file_name(header)), bytes, 0600));
  }
  std::filesystem::path path(const std::string& file) const { return folder_.path() / file; }
  Store store() const {
    return read_headers(*objects_, list_files(*objects_).value(), directories_of({1, 2}),
                        identity_of(9).keys.exchange)
        .value();
  }
  std::string newest() const { return restorable(store()).chain.back().header.name; }
  Result<void> read(const std::string& name, std::uint8_t key = 9) const {
    return read_pieces(*objects_, chain_to(store(), name).value().back(), identity_of(key),
                       [](const ExportPiece&) { return Result<void>(); });
  }
  void change(const std::string& file, const std::function<void(Bytes&)>& how) const {
    auto bytes = read_file(path(file), 1U << 20U).value();
    how(bytes);
    ASSERT_TRUE(write_file(path(file), bytes, 0600));
  }

  std::vector<std::string> names() const { return file_names(list_files(*objects_).value()); }

  test::TempFolder folder_;
  std::shared_ptr<hearth::store::ObjectStore> objects_ =
      open_exports(folder_.path().parent_path(), folder_.path().filename()).value();
};

TEST_F(ExportStore, IsRestoredUpToTheNewest) {
  const auto found = restorable(store());
  ASSERT_EQ(found.chain.size(), 3U);
  EXPECT_TRUE(found.chain.front().header.is_whole());
  EXPECT_EQ(found.chain.back().header.name, named(3));
  EXPECT_TRUE(found.missing.empty());
  std::string first;
  ASSERT_TRUE(
      read_pieces(*objects_, found.chain[1], identity_of(9), [&first](const ExportPiece& piece) {
        first += test::text(piece.bytes) + " ";
        return Result<void>();
      }));
  EXPECT_EQ(first, named(2) + " other ");
}

TEST_F(ExportStore, BeginsWithTheNewestWholeState) {
  auto whole = header_of(named(2), "", 0, 7);
  add(whole);
  EXPECT_EQ(restorable(store()).chain.size(), 2U);
}

TEST_F(ExportStore, SaysWhichFileIsMissing) {
  std::filesystem::remove(path(named(2) + ".changes"));
  const auto found = restorable(store());
  ASSERT_EQ(found.chain.size(), 1U);
  ASSERT_EQ(found.missing.size(), 1U);
  EXPECT_EQ(found.missing[0].file, named(3));
  EXPECT_NE(found.missing[0].why.find(named(2)), std::string::npos);
}

TEST_F(ExportStore, TakesNothingThatAStrangerMade) {
  add(header_of(named(3), named(2), 7, 9), 3);
  const auto found = restorable(store());
  EXPECT_EQ(found.chain.back().header.name, named(2));
  ASSERT_EQ(found.missing.size(), 1U);
  EXPECT_EQ(found.missing[0].file, named(3) + ".changes");
  EXPECT_NE(found.missing[0].why.find("no directory"), std::string::npos);
}

TEST_F(ExportStore, BeginsAnewWithAnotherKey) {
  add(header_of(named(1), "", 0, 5), 1, 8);
  const auto found = restorable(store());
  EXPECT_TRUE(found.chain.empty());
  EXPECT_EQ(found.missing.front().why, "it is sealed to another key");
  EXPECT_TRUE(next_export(store(), 2, identity_of(2).id, some_day).is_whole);
}

TEST_F(ExportStore, TakesNoFileForAnother) {
  std::filesystem::copy_file(path(named(2) + ".changes"), path(named(3) + ".changes"),
                             std::filesystem::copy_options::overwrite_existing);
  EXPECT_EQ(newest(), named(2));
  add(header_of(named(3), named(2), 6, 9));
  EXPECT_EQ(newest(), named(2)) << "it does not begin where the one before ends";
}

TEST_F(ExportStore, FindsWhatWasChangedCutOrSealedToAnother) {
  ASSERT_TRUE(read(named(3)));
  EXPECT_EQ(read(named(3), 8).error().code, ErrorCode::decryption_failed);
  change(named(3) + ".changes", [](Bytes& bytes) { bytes.back() ^= 1U; });
  EXPECT_EQ(read(named(3)).error().code, ErrorCode::decryption_failed);
  change(named(2) + ".changes", [](Bytes& bytes) { bytes.resize(bytes.size() - 26); });
  EXPECT_EQ(read(named(2)).error().code, ErrorCode::message_malformed) << "without its end";
  change(named(1) + ".whole", [](Bytes& bytes) { bytes.resize(3); });
  EXPECT_TRUE(restorable(store()).chain.empty());
}

TEST_F(ExportStore, GoesOnFromTheNewestThatIsGood) {
  const auto next = next_export(store(), 2, identity_of(2).id, some_day + Millis(1000));
  EXPECT_TRUE(next.name.starts_with("00000004-20270115T080001Z-")) << next.name;
  EXPECT_EQ(next.previous, named(3));
  EXPECT_EQ(next.before, (std::vector<replication::SnapshotId>{{9, 3}, {9, 3}}));
  EXPECT_FALSE(next.is_whole);
  std::filesystem::remove(path(named(2) + ".changes"));
  EXPECT_EQ(next_export(store(), 2, identity_of(2).id, some_day).previous, named(1));
}

TEST_F(ExportStore, CountsOnFromFilesThatAreNoGoodButFromNoneThatIsMadeUp) {
  const auto next = [this] {
    return next_export(store(), 2, identity_of(2).id, some_day).name.substr(0, 8);
  };
  ASSERT_TRUE(write_file(path(named(8) + ".whole"), std::string_view(), 0600));
  EXPECT_EQ(next(), "00000009");
  for (const auto* number : {"99999998", "99999999", "100000000"}) {
    ASSERT_TRUE(write_file(path(number + named(1).substr(8) + ".whole"), std::string_view(), 0600));
    EXPECT_EQ(next(), "00000009") << number;
  }
  EXPECT_EQ(newest(), named(3));
}

TEST_F(ExportStore, LooksAtNoFileOfAnotherForm) {
  const auto before = names();
  for (const auto& name : {std::string("00000009-\x1b[2J.whole"), named(9) + ".whole\n.part",
                           named(9) + "0.whole", std::string("99999998-a.whole"), named(9)}) {
    ASSERT_TRUE(write_file(path(name), std::string_view(), 0600));
  }
  EXPECT_EQ(names(), before);
}

TEST_F(ExportStore, KeepsOlderNodeListsForWhatOnlyTheyVouchFor) {
  EXPECT_FALSE(needs_older_lists(store(), {}));
  const auto newer = read_headers(*objects_, list_files(*objects_).value(), directories_of({2}),
                                  identity_of(9).keys.exchange)
                         .value();
  ASSERT_EQ(newer.bad.size(), 3U);
  EXPECT_TRUE(needs_older_lists(newer, {newer.bad[0].file, newer.bad[1].file}));
  EXPECT_FALSE(needs_older_lists(newer, names()));
}

TEST_F(ExportStore, HasTheNodeListsThatARootHasSigned) {
  const auto root = identity_of(7);
  Cluster cluster;
  cluster.roots = {root.keys.signing};
  const auto sign = [&](std::uint64_t serial, const std::string& file, const auto& by) {
    auto list = directories_of({1});
    list.serial = serial;
    ASSERT_TRUE(write_file(path(file), seal::sign_node_list(list, by.signing_seed), 0644));
  };
  sign(9, "node_list-9", root);
  sign(10, "node_list-10", root);
  sign(9, "node_list-11", root);
  sign(12, "node_list-12", identity_of(8));
  const auto lists = load_lists(*objects_, cluster).value();
  ASSERT_EQ(lists.size(), 2U);
  EXPECT_EQ(lists[0].list.serial, 10U);
  EXPECT_EQ(lists[1].list.serial, 9U);
}

TEST_F(ExportStore, SaysWhyAFileCannotBeOpened) {
  const auto file = path(named(4) + ".whole");
  std::filesystem::create_symlink(file, file);  // Root may open any file but this.
  ASSERT_EQ(store().bad.size(), 1U);
  EXPECT_NE(store().bad[0].why.find("cannot open"), std::string::npos) << store().bad[0].why;
}

TEST_F(ExportStore, WantsAWholeStateEachDayAndWhereThereIsNone) {
  const auto is_whole = [this](WallTime now) {
    return next_export(store(), 2, identity_of(2).id, now).is_whole;
  };
  EXPECT_FALSE(is_whole(some_day + day - Millis(1)));
  EXPECT_TRUE(is_whole(some_day + day));
  EXPECT_TRUE(is_whole(some_day - day)) << "one of the clocks is wrong";
  std::filesystem::remove(path(named(1) + ".whole"));
  const auto next = next_export(store(), 2, identity_of(2).id, some_day);
  EXPECT_TRUE(next.is_whole && next.previous.empty());
  EXPECT_TRUE(next.name.starts_with("00000004-"));
}

TEST_F(ExportStore, DropsWhatAnOldWholeStateStandsFor) {
  auto whole = header_of(named(3), "", 0, 9);
  whole.time += day;
  add(whole);
  ASSERT_TRUE(write_file(path(named(1) + ".changes.part"), std::string_view("x"), 0600));
  ASSERT_TRUE(write_file(path("notes"), std::string_view("x"), 0600));
  const auto gone = [this](WallTime now) {
    return outdated(store(), names(), identity_of(1).id, now);
  };
  EXPECT_TRUE(gone(some_day + outdated_after + day - Millis(1)).empty());
  EXPECT_EQ(gone(some_day + outdated_after + day),
            (std::vector<std::string>{named(1) + ".changes.part", named(1) + ".whole",
                                      named(2) + ".changes"}));
}

TEST_F(ExportStore, DropsWhatItsExporterLeftUnfinished) {
  const auto own =
      "00000004-20270115T080000Z-" + to_text(identity_of(1).id).substr(0, 8) + ".whole.part";
  ASSERT_TRUE(write_file(path(own), std::string_view("x"), 0600));
  ASSERT_TRUE(write_file(path("00000004-20270115T080000Z-00000000.whole.part"),
                         std::string_view("x"), 0600));
  EXPECT_EQ(outdated(store(), names(), identity_of(1).id, some_day),
            (std::vector<std::string>{own}));
  EXPECT_EQ(newest(), named(3));
}

TEST(ExportKey, IsALineThatIsCheckedWhole) {
  const auto key = identity_of(9).keys.exchange;
  const auto text = key_text(key);
  EXPECT_EQ(read_key_text(text), key);
  for (std::size_t i = 0; i < text.size(); ++i) {
    auto changed = text;
    changed[i] = changed[i] == '0' ? '1' : '0';
    EXPECT_FALSE(read_key_text(changed)) << i;
    EXPECT_FALSE(read_key_text(text.substr(0, i))) << i;
  }
}

}  // namespace
}  // namespace hearth::cli::exports
