// What a command prints of an account's page, and what it keeps of a login.

#include "nodes/cli/account/page_text.hpp"
#include "nodes/common/account/login_file.hpp"
#include "nodes/common/support/files/files.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

namespace hearth::cli::account {
namespace {

directory::AccountShown page_of_ann() {
  directory::AccountShown page;
  page.account.bytes.fill(0xab);
  page.name = "ann";
  page.length = 3;
  return page;
}

TEST(AccountPageText, SaysWhatIsThereAndWhatIsNot) {
  auto page = page_of_ann();
  const auto bare = nlohmann::json::parse(to_json(page, std::nullopt));
  EXPECT_EQ(bare["account"], hearth::to_text(page.account));
  EXPECT_EQ(bare["events"], 3);
  EXPECT_TRUE(bare["devices"].is_null() && bare["displayName"].is_null() &&
              bare["avatar"].is_null());
  EXPECT_EQ(bare["password"], false);

  page.profile = {"The Anns", {{1}}};
  page.has_password = true;
  const auto full = nlohmann::json::parse(to_json(page, 2));
  EXPECT_EQ(full["devices"], 2);
  EXPECT_EQ(full["displayName"], "The Anns");
  EXPECT_EQ(full["avatar"], hearth::to_text(page.profile.avatar));
  EXPECT_EQ(full["password"], true);
}

TEST(AccountPageText, SteersNoTerminal) {
  auto page = page_of_ann();
  page.profile.display_name = "a\x1b[2Jb";
  EXPECT_EQ(to_text(page, 1).find('\x1b'), std::string::npos);
}

TEST(LoginFile, IsForItsOwnerAloneAndReadBack) {
  const test::TempFolder folder;
  const auto kept = [&folder] { return read_login(folder.path()); };
  EXPECT_EQ(kept().value(), std::nullopt);
  const Login login{{{1, 2}}, {{3}}};
  ASSERT_TRUE(write_login(folder.path(), login));
  EXPECT_TRUE(check_private(folder.path() / "login"));
  EXPECT_EQ(kept().value(), login);
  ASSERT_TRUE(write_file(folder.path() / "login", std::string_view("12 34\n"), 0600));
  EXPECT_EQ(kept().error().code, ErrorCode::message_malformed);
  remove_login(folder.path());
  EXPECT_EQ(kept().value(), std::nullopt);
}

}  // namespace
}  // namespace hearth::cli::account
