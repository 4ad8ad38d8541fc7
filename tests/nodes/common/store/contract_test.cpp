// What every store promises. It runs against a folder, or against the S3 location in
// HEARTH_TEST_STORE, which tests/service/store_test.py sets for its SeaweedFS.

#include "messages/seal/random.hpp"
#include "nodes/common/support/files/files.hpp"
#include "tests/nodes/common/store/store_testing.hpp"
#include "tests/support/suite.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <atomic>
#include <random>
#include <set>
#include <thread>

namespace hearth::store {
namespace {

class StoreContract : public ::testing::Test {
 protected:
  static constexpr std::size_t part_bytes = 5U << 20U;

  void SetUp() override {
    const auto s3 = process_variable("HEARTH_TEST_STORE");
    ASSERT_TRUE(s3.empty() || !process_variable("AWS_ENDPOINT_URL_S3").empty());
    location_ =
        (s3.empty() ? files_.path().string() : s3) + "/" + std::to_string(seal::random_u64());
    const auto opened = open_store(location_, {.part_bytes = part_bytes});
    ASSERT_TRUE(opened) << opened.error().detail;
    store_ = opened.value();
  }
  void put(const std::string& key, std::string_view text) {
    const auto done = store_->put(key, bytes_of(text), {});
    ASSERT_TRUE(done) << done.error().detail;
  }
  std::vector<std::string> keys(const std::string& prefix, std::size_t limit = 1000) {
    std::vector<std::string> found;
    ListQuery query{prefix, "", limit};
    do {
      const auto page = store_->list(query, {});
      if (!page) {
        return {page.error().detail};
      }
      EXPECT_LE(page.value().objects.size(), limit);
      for (const auto& object : page.value().objects) {
        found.push_back(object.key);
      }
      query.cursor = page.value().next;
    } while (!query.cursor.empty());
    return found;
  }

  using Keys = std::vector<std::string>;
  test::TempFolder files_;
  std::string location_;
  std::shared_ptr<ObjectStore> store_;
};

TEST_F(StoreContract, BeginsEmpty) {
  EXPECT_EQ(keys(""), Keys{});
  EXPECT_EQ(text_at(*store_, "a/b"), "not_found");
  EXPECT_EQ(code_of(store_->peek("a/b", 4, {})), ErrorCode::not_found);
  EXPECT_TRUE(store_->remove("a/b", {}));
  EXPECT_EQ(store_->location(), location_);
  EXPECT_EQ(store_->counts().failed, 0U);
}

TEST_F(StoreContract, ReturnsWhatWasPutLastUntilItIsRemoved) {
  put("a/b", "first");
  put("a/b", "second");
  EXPECT_EQ(text_at(*open_store(location_).value(), "a/b"), "second");
  const auto listed = list_all(*store_, "", {}).value();
  ASSERT_EQ(listed.size(), 1U);
  EXPECT_EQ(listed[0].bytes, 6U);
  EXPECT_LT(std::chrono::abs(std::chrono::system_clock::now() - listed[0].modified),
            std::chrono::minutes(5));
  ASSERT_TRUE(store_->remove("a/b", {}));
  EXPECT_EQ(text_at(*store_, "a/b"), "not_found");
  EXPECT_EQ(keys(""), Keys{});
}

TEST_F(StoreContract, KeepsAnEmptyObject) {
  put("empty", "");
  EXPECT_EQ(text_at(*store_, "empty"), "");
  EXPECT_EQ(store_->peek("empty", 8, {}).value(), Bytes{});
}

TEST_F(StoreContract, KeepsEveryPrintableCharacterOfAKey) {
  std::set<std::string> all{"day=2027-01-15/region=eu/x.ndjson.gz", "a%2Fb", "1.0+git~1_amd64.deb"};
  for (const char c : std::string_view(" !\"#$%&'()*+,:;<=>?@[]^`{|}~")) {
    all.insert(std::string("k") + c + "k");
  }
  for (const auto& key : all) {
    put(key, key);
    EXPECT_EQ(text_at(*store_, key), key);
  }
  EXPECT_EQ(keys("", 7), Keys(all.begin(), all.end()));
  EXPECT_EQ(keys("k+"), Keys{"k+k"});
  EXPECT_EQ(keys("k "), Keys{"k k"});
}

TEST_F(StoreContract, RefusesKeysThatCouldLeaveIt) {
  for (const std::string& key : Keys{"", "/a", "a/", "a//b", "../a", "a/../b", ".sha256/a", "a\n",
                                     "\xc3\xa4", std::string(201, 'a')}) {
    EXPECT_EQ(code_of(store_->put(key, {}, {})), ErrorCode::value_invalid) << key;
    EXPECT_EQ(text_at(*store_, key), "value_invalid") << key;
    EXPECT_EQ(code_of(store_->remove(key, {})), ErrorCode::value_invalid) << key;
  }
  EXPECT_EQ(code_of(store_->list({"../"}, {})), ErrorCode::value_invalid);
}

TEST_F(StoreContract, ListsLikeASortedMapAtEveryPageSize) {
  std::mt19937 random(7);
  std::set<std::string> model;
  for (int step = 0; step < 60; ++step) {
    std::string key;
    for (auto depth = random() % 3; depth > 0; --depth) {
      key += std::string("d") + "abc"[random() % 3] + "/";
    }
    key += std::string("f") + "abc"[random() % 3];
    if (random() % 4 == 0) {
      ASSERT_TRUE(store_->remove(key, {}));
      model.erase(key);
    } else {
      put(key, "x");
      model.insert(key);
    }
  }
  for (const std::string prefix : {"", "d", "da", "da/", "db/d", "f", "none/"}) {
    Keys wanted;
    std::copy_if(model.begin(), model.end(), std::back_inserter(wanted),
                 [&prefix](const auto& key) { return key.starts_with(prefix); });
    for (const std::size_t limit : {1U, 3U, 1000U}) {
      EXPECT_EQ(keys(prefix, limit), wanted) << prefix << " by " << limit;
    }
  }
}

TEST_F(StoreContract, StaysApartFromAStoreWhoseNameBeginsAlike) {
  ASSERT_TRUE(open_store(location_ + "0").value()->put("other", {}, {}));
  EXPECT_EQ(keys(""), Keys{});
}

TEST_F(StoreContract, MovesAFileOfSeveralParts) {
  Bytes content(2 * part_bytes + 17);
  std::generate(content.begin(), content.end(), std::minstd_rand(1));
  ASSERT_TRUE(write_file(files_.path() / "in", content, 0600));
  const auto stored = store_->put_file("big", files_.path() / "in", {});
  ASSERT_TRUE(stored) << stored.error().detail;
  ASSERT_TRUE(store_->get_file("big", files_.path() / "out", {}));
  EXPECT_TRUE(read_file(files_.path() / "out", content.size()).value() == content);
  EXPECT_EQ(store_->peek("big", 5, {}).value(), Bytes(content.begin(), content.begin() + 5));
  EXPECT_EQ(code_of(store_->get("big", content.size() - 1, {})), ErrorCode::limit_reached);
}

TEST_F(StoreContract, EndsACallThatIsCancelledOrLate) {
  put("a", "old");
  std::stop_source source;
  source.request_stop();
  for (const auto& [call, code] :
       {std::pair{Call{suite::patience(), source.get_token()}, ErrorCode::stopping},
        {Call{Millis{0}}, ErrorCode::timed_out}}) {
    EXPECT_EQ(code_of(store_->put("a", bytes_of("new"), call)), code);
    EXPECT_EQ(code_of(store_->get("a", 9, call)), code);
    EXPECT_EQ(code_of(store_->list({}, call)), code);
    EXPECT_EQ(code_of(store_->remove("a", call)), code);
  }
  EXPECT_EQ(text_at(*store_, "a"), "old");
}

TEST_F(StoreContract, ShowsReadersOneWholeVersionWhileOthersWrite) {
  put("k", std::string(3000, 'a'));
  std::atomic<int> writing = 2;
  const auto write = [&](char c) {
    const auto own = open_store(location_).value();
    for (std::size_t i = 0; i < 15; ++i) {
      EXPECT_TRUE(own->put("k", Bytes(3000 + i, static_cast<std::uint8_t>(c)), {}));
    }
    --writing;
  };
  const std::jthread one(write, 'b');
  const std::jthread other(write, 'c');
  do {
    const auto text = text_at(*store_, "k");
    ASSERT_TRUE(text.size() >= 3000 && text == std::string(text.size(), text[0])) << text;
  } while (writing > 0);
}

}  // namespace
}  // namespace hearth::store
