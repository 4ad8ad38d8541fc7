#include "nodes/common/support/config/home_choices.hpp"

#include "nodes/common/support/config/repeated_flag.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <map>
#include <sstream>

namespace hearth::home_choices_test {
namespace {

namespace fs = std::filesystem;

/// What a release has written into `file`.
std::string released(const std::string& file) {
  const std::string folders("/srv/M\xfcsic\0", 11);
  const std::map<std::string, std::string> texts{
      {"media_folders", folders},
      {"added_folders", folders},
      {"media_roots", folders},
      {"lan", "eth0.10,tailscale0\n"},
      {"lan_last", "auto\n"},
      {"dlna", "on eth0.10\n"},
      {"dlna_networks.json",
       R"({"version":1,"interfaces":"auto","networks":["10.0.0.0/24 via 02:00:00:00:00:01"]})"},
      {"lan_networks.json", R"({"version":1,"interfaces":"","networks":["10.0.0.0/24 on eth0"]})"},
      {"dlna_folders.json", R"({"version":1,"everything":true,"folders":[]})"},
      {"backup_folder", "/mnt/disk/home-0123456789abcdef"},
      {"follow_symlinks.json", R"({"version":1,"value":"true"})"},
      {"public_url.json", R"({"version":1,"value":"https://a.test"})"},
      {"lan_address.json",
       R"({"version":1,"interfaces":"auto","address":"10.0.0.2","port":24478})"},
      {"screens.json", R"({"version":1,"shortAddress":true,"phonesUseRenderers":true})"},
      {"https/state.json",
       R"({"version":1,"choice":null,"url":"","issuer":"","obtainedAtMs":0,"failure":{"order":"",)"
       R"("outages":0,"refusals":0,"retryAtMs":0,"rateLimited":false,"summary":"","detail":""}})"},
      {"tmdb_picks.json", R"({"picks":{"film/up/2009/":14160},"version":1})"},
      {"scrobble_server.json", R"({"server":"https://a.test","version":1})"},
      {"outside/tmdb.json", R"({"key":"k","language":"de","version":1})"},
      {"outside/listenbrainz.json", R"({"server":"https://a.test","tokens":[],"version":1})"}};
  return texts.at(file);
}

class HomeChoices : public ::testing::Test {
 protected:
  fs::path put(const std::string& name, const std::string& text) {
    auto file = data_ / name;
    fs::create_directories(file.parent_path());
    std::ofstream(file) << text;
    return file;
  }

  [[nodiscard]] std::string bytes_of(const std::string& name) const {
    std::ostringstream text;
    text << std::ifstream(data_ / name).rdbuf();
    return text.str();
  }

  test::TempFolder root_;
  const fs::path data_ = root_.path();
};

TEST_F(HomeChoices, AMissingFileIsEmptyAndNoProblem) {
  for (const auto& choice : home_choices) {
    EXPECT_EQ(choice_or_fallback(data_ / choice.file), "") << choice.file;
  }
  EXPECT_TRUE(choice_problems(data_).empty());
}

TEST_F(HomeChoices, ReleasedBytesAreSavedAndReadUnchanged) {
  for (const auto& choice : home_choices) {
    ASSERT_TRUE(save_choice(data_ / choice.file, released(choice.file)));
    EXPECT_EQ(bytes_of(choice.file), released(choice.file));
    EXPECT_EQ(choice_or_fallback(data_ / choice.file), released(choice.file));
  }
  EXPECT_TRUE(choice_problems(data_).empty());
}

TEST_F(HomeChoices, GarbageIsReportedAndReadAsTheFallback) {
  for (const auto& choice : home_choices) {
    EXPECT_EQ(choice_or_fallback(put(choice.file, "\x01garbage")), choice.fallback);
  }
  EXPECT_EQ(choice_problems(data_).size(), home_choices.size());
}

TEST_F(HomeChoices, AFileThatIsCutShortIsDamaged) {
  for (const auto& choice : home_choices) {
    const auto text = released(choice.file);
    const bool has_end = choice.form != HomeChoice::path;
    for (std::size_t size = choice.form == HomeChoice::paths ? 1 : 0; has_end && size < text.size();
         ++size) {
      EXPECT_TRUE(is_choice_damaged(put(choice.file, text.substr(0, size)))) << choice.file << size;
    }
  }
}

TEST_F(HomeChoices, JsonOfAnotherShapeIsDamaged) {
  for (const auto* text :
       {"[]", R"({"picks":{}})", R"({"version":1})", R"({"version":1,"picks":[]})",
        R"({"version":1,"picks":{"a":"7"}})", R"({"version":"1","picks":{}})"}) {
    EXPECT_TRUE(is_choice_damaged(put("tmdb_picks.json", text))) << text;
  }
  EXPECT_TRUE(is_choice_damaged(put("screens.json", R"({"version":1,"shortAddress":1})")));
  EXPECT_TRUE(is_choice_damaged(
      put("outside/listenbrainz.json", R"({"version":1,"server":"","tokens":[{}]})")));
}

TEST_F(HomeChoices, ANewerVersionIsNeverOverwritten) {
  const auto saved = save_choice(put("screens.json", R"({"version":2})"), released("screens.json"));
  ASSERT_FALSE(saved);
  EXPECT_EQ(saved.error().code, ErrorCode::format_newer);
  EXPECT_EQ(bytes_of("screens.json"), R"({"version":2})");
}

TEST_F(HomeChoices, AnUnreadableFileIsReplacedOnlyIfItCannotBeNewer) {
  fs::create_directory(data_ / "screens.json");
  fs::create_directory(data_ / "lan");
  EXPECT_FALSE(save_choice(data_ / "screens.json", released("screens.json")));
  EXPECT_TRUE(save_choice(data_ / "lan", "auto\n"));
  EXPECT_TRUE(fs::is_directory(data_ / "replaced-lan"));
}

TEST_F(HomeChoices, EveryDamagedFileThatIsReplacedIsKeptAndReported) {
  for (const auto* text : {"first", "second"}) {
    ASSERT_TRUE(save_choice(put("outside/tmdb.json", text), released("outside/tmdb.json")));
  }
  EXPECT_EQ(bytes_of("replaced-tmdb.json"), "first");
  EXPECT_EQ(bytes_of("replaced-tmdb.json.2"), "second");
  EXPECT_EQ(choice_problems(data_).size(), 1U);
}

TEST_F(HomeChoices, ADamagedOverrideHoldsUntilAStartWithoutTheFlag) {
  put("dlna.overridden", "au");
  EXPECT_TRUE(is_flag_overridden(data_ / "dlna", {"auto"}));
  EXPECT_EQ(choice_problems(data_).size(), 1U);
  note_flag(data_ / "dlna", {});
  EXPECT_FALSE(is_flag_overridden(data_ / "dlna", {"auto"}));
}

}  // namespace
}  // namespace hearth::home_choices_test
