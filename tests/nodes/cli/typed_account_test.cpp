// What an operator may paste for an account, and how a name is written for a spreadsheet.

#include "nodes/cli/support/typed_account.hpp"

#include "messages/base/text.hpp"
#include "nodes/cluster/query/result_text.hpp"
#include "tests/support/drawn_fields.hpp"
#include "tests/support/identities.hpp"

#include <gtest/gtest.h>

#include <array>
#include <fmt/format.h>

namespace hearth::cli {
namespace typed_account_test {

using directory::FindSubscriber;
using hearth::testing::DrawnFields;
using Meanings = std::vector<FindSubscriber>;

constexpr std::string_view domain = "homes.example";

std::string pick(DrawnFields& draw, std::initializer_list<std::string_view> choices) {
  return std::string(std::data(choices)[draw.below(static_cast<std::uint32_t>(choices.size()))]);
}

/// `host` and `path` as they stand in a mail.
std::string pasted(DrawnFields& draw, std::string host, const std::string& path) {
  if (draw.flag()) {
    std::ranges::transform(host, host.begin(), [](char each) {
      return each >= 'a' && each <= 'z' ? static_cast<char>(each - 'a' + 'A') : each;
    });
  }
  if (draw.flag()) {
    host.replace(host.rfind('.'), 1, "[.]");
  }
  return pick(draw, {"", " ", "<", "\""}) + pick(draw, {"", "https://", "hxxps://", "http://u@"}) +
         host + pick(draw, {"", ".", ":443", ":8443"}) + path +
         pick(draw, {"", "?key=SECRET", "#SECRET", "?to=https://a.example/b"}) +
         pick(draw, {"", "\r\n", ">", "\""});
}

TEST(TypedAccount, OfAnyUrlOfAHomeOnlyTheLabelIsAsked) {
  DrawnFields draw(1);
  for (int round = 0; round < 500; ++round) {
    const auto home = hearth::testing::identity_of(static_cast<std::uint8_t>(round % 7)).id;
    const auto typed = pasted(draw, edge::host_name_of(home, domain),
                              pick(draw, {"", "/", "/s/SECRET", "/rest/ping/@SECRET:1"}));
    const auto meanings = meanings_of(typed, domain);
    ASSERT_TRUE(meanings) << typed;
    EXPECT_EQ(meanings.value(), (Meanings{{.label = edge::label_of(home)}})) << typed;
  }
}

TEST(TypedAccount, OfAShortAddressOnlyTheNameIsAsked) {
  DrawnFields draw(2);
  for (int round = 0; round < 500; ++round) {
    const auto typed = pasted(draw, pick(draw, {"", "www."}) + std::string(domain),
                              "/J%C3%BCrgen%20B" + pick(draw, {"", "/", "/s/SECRET"}));
    const auto meanings = meanings_of(typed, domain);
    ASSERT_TRUE(meanings) << typed;
    EXPECT_EQ(meanings.value(), (Meanings{{.name = "Jürgen B"}})) << typed;
  }
}

TEST(TypedAccount, AnotherSitesUrlIsRefusedWithoutItsSecret) {
  for (const auto* typed : {"https://other.example/s/SECRET", "typo.homes.example/s/SECRET",
                            "https://homes.example/#SECRET", "https://homes.example.org/SECRET"}) {
    const auto meanings = meanings_of(typed, domain);
    ASSERT_FALSE(meanings) << typed;
    EXPECT_FALSE(meanings.error().detail.contains("SECRET")) << meanings.error().detail;
  }
}

TEST(TypedAccount, AWordIsAlwaysANameToo) {
  const auto home = hearth::testing::identity_of(1).id;
  const auto host = edge::host_name_of(home, domain);
  for (const auto& typed : {std::string("ann"), std::string("AC/DC"), std::string("who?"),
                            to_text(home), host.substr(0, host.find('.'))}) {
    const auto meanings = meanings_of(typed, domain).value();
    EXPECT_EQ(meanings.front().name, typed);
    EXPECT_EQ(meanings.back().label == edge::label_of(home), typed.size() > 20) << typed;
  }
}

TEST(TypedAccount, AnyBytesGiveQuestionsThatCanBeSentOrAnError) {
  DrawnFields draw(3);
  for (int round = 0; round < 20'000; ++round) {
    std::string typed;
    for (auto parts = draw.below(8); parts > 0; --parts) {
      typed += pick(draw, {"://", "/", "@", ":", ".", "[.]", "%", "%ff", "%00", "#", "?", "<", " ",
                           "\xff", "é", "a", "www.", domain});
    }
    const auto meanings = meanings_of(typed, draw.flag() ? domain : "");
    for (const auto& meaning : meanings ? meanings.value() : Meanings{}) {
      EXPECT_TRUE(!meaning.name.empty() && is_utf8(meaning.name)) << typed;
    }
  }
}

TEST(AccountCsv, ANameStaysText) {
  for (const std::string name :
       {"=1+1", "+49 30", "-x", "@a", "007", "1e5", "May 4", "3/4", "TRUE", "(1)", "$5", ".5"}) {
    EXPECT_EQ(csv_name_cell(name), "'" + name);
  }
  for (const std::string name : {"ann", "ann2", "Jürgen", "May", "王5"}) {
    EXPECT_EQ(csv_name_cell(name), name);
  }
  EXPECT_EQ(csv_name_cell("a, \"b\""), R"("a, ""b""")");
}

}  // namespace typed_account_test
}  // namespace hearth::cli
