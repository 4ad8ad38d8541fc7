// The stored form of a folder (docs/dev/formats/store.md), and damage to it.

#include "nodes/common/store/sha256.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "tests/nodes/common/store/store_testing.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>

namespace hearth::store {
namespace {

class FolderStore : public ::testing::Test {
 protected:
  /// Of "abc": FIPS 180-2, appendix B.1.
  const std::string abc_hash_ = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

  void SetUp() override { ASSERT_TRUE(store_->put("a/b", bytes_of("abc"), {})); }
  void overwrite(const std::string& file, const std::string& text) {
    ASSERT_TRUE(write_file(root_ / file, text, 0600));
  }

  test::TempFolder files_;
  std::filesystem::path root_ = files_.path() / "store";
  std::shared_ptr<ObjectStore> store_ = open_store(root_.string() + "/").value();
};

TEST_F(FolderStore, HasTheBytesItAlwaysHad) {
  EXPECT_EQ(read_file(root_ / "a/b", 99).value(), bytes_of("abc"));
  EXPECT_EQ(read_file(root_ / ".sha256/a/b", 99).value(), bytes_of(abc_hash_ + "\n"));
  ASSERT_TRUE(store_->remove("a/b", {}));
  EXPECT_FALSE(is_there(root_ / "a") || is_there(root_ / ".sha256/a"));
}

TEST_F(FolderStore, NeverReturnsADamagedObject) {
  const auto copy = files_.path() / "copy";
  ASSERT_TRUE(write_file(copy, "before", 0600));
  for (const auto* damaged : {"abd", "ab", "abcd", ""}) {
    overwrite("a/b", damaged);
    EXPECT_EQ(text_at(*store_, "a/b"), "object_damaged");
    EXPECT_EQ(code_of(store_->get_file("a/b", copy, {})), ErrorCode::object_damaged);
  }
  EXPECT_EQ(read_file(copy, 99).value(), bytes_of("before"));
  EXPECT_EQ(std::distance(std::filesystem::directory_iterator(files_.path()), {}), 2);
  EXPECT_EQ(store_->counts().damaged, 8U);
  ASSERT_TRUE(store_->put("a/b", bytes_of("mended"), {}));
  EXPECT_EQ(text_at(*store_, "a/b"), "mended");
}

TEST_F(FolderStore, TakesAnOlderVersionForDamage) {
  ASSERT_TRUE(store_->put("a/b", bytes_of("newer"), {}));
  overwrite("a/b", "abc");
  EXPECT_EQ(text_at(*store_, "a/b"), "object_damaged");
}

TEST_F(FolderStore, ReadsEitherVersionAfterACrashDuringAPut) {
  overwrite(".sha256/a/b", abc_hash_ + "\n" + sha256_hex(bytes_of("new")) + "\n");
  EXPECT_EQ(text_at(*store_, "a/b"), "abc");
  overwrite("a/b", "new");
  EXPECT_EQ(text_at(*store_, "a/b"), "new");
}

TEST_F(FolderStore, ReturnsAFileWithoutHashOnlyToWhoVerifiesIt) {
  overwrite("by-hand", "x");
  EXPECT_EQ(text_at(*store_, "by-hand"), "object_damaged");
  const auto exports = open_store(root_.string(), {.objects_verify_themselves = true}).value();
  EXPECT_EQ(text_at(*exports, "by-hand"), "x");
  ASSERT_TRUE(exports->put("sealed", {}, {}));
  EXPECT_FALSE(is_there(root_ / ".sha256/sealed") || is_there(root_ / "sealed.part"));
}

TEST_F(FolderStore, ListsInByteOrderAroundTheSlash) {
  for (const auto* key : {"a0", "a-b", "a.b/c"}) {
    ASSERT_TRUE(store_->put(key, {}, {}));
  }
  std::string keys;
  for (ListQuery query{"", "", 1}; keys.empty() || !query.cursor.empty();) {
    const auto page = store_->list(query, {}).value();
    keys += page.objects.at(0).key + " ";
    query.cursor = page.next;
  }
  EXPECT_EQ(keys, "a-b a.b/c a/b a0 ");
}

TEST_F(FolderStore, WaitsNeitherForAFifoNorForEverForALock) {
  ASSERT_EQ(::mkfifo((root_ / "fifo").c_str(), 0600), 0);
  EXPECT_EQ(text_at(*store_, "fifo"), "not_readable");
  const UniqueFd lock(::open((root_ / ".lock").c_str(), O_RDWR | O_CLOEXEC));
  ASSERT_EQ(::flock(lock.get(), LOCK_EX), 0);
  EXPECT_EQ(code_of(store_->put("a/b", {}, {Millis{100}})), ErrorCode::timed_out);
  EXPECT_EQ(text_at(*store_, "a/b"), "abc");
  EXPECT_TRUE(std::filesystem::is_empty(root_ / ".tmp"));
}

TEST_F(FolderStore, FailsWhereItsFolderIsAFile) {
  const auto broken = open_store((root_ / "a/b").string()).value();
  EXPECT_EQ(code_of(broken->put("k", {}, {})), ErrorCode::not_readable);
  EXPECT_EQ(code_of(broken->list({}, {})), ErrorCode::not_readable);
  EXPECT_EQ(text_at(*broken, "k"), "not_readable");
  EXPECT_EQ(broken->counts().failed, 3U);
}

}  // namespace
}  // namespace hearth::store
