#include "nodes/home/subsonic/parameters.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace hearth::subsonic {
namespace {

constexpr int accepted = -1;

Parameters parsed(const std::string& form) {
  Parameters parameters;
  parameters.parse(form);
  return parameters;
}

template <class Read>
int code_after(const std::string& form, Read read) {
  auto parameters = parsed(form);
  read(parameters);
  return parameters.failure() ? static_cast<int>(parameters.failure()->code) : accepted;
}

TEST(SubsonicParameters, ValuesAreDecodedAndKeepTheirOrder) {
  auto parameters = parsed("q=a+b%2B%C3%A9=&n=3&&flag&n=1&empty=");
  parameters.parse("n=2");
  EXPECT_EQ(parameters.text("q"), "a b+\u00E9=");
  EXPECT_EQ(parameters.numbers("n"), (std::vector<std::uint32_t>{3, 1, 2}));
  EXPECT_EQ(parameters.number("empty", 9), 9U);
  EXPECT_FALSE(parameters.failure());
}

TEST(SubsonicParameters, NumbersTakeFractionsAndSaturate) {
  auto parameters = parsed("a=1.5&b=99999999999999999999999&c=True&d=2.0009");
  EXPECT_EQ(parameters.seconds_as_ms("a"), 1500U);
  EXPECT_EQ(parameters.seconds_as_ms("d"), 2000U);
  EXPECT_EQ(parameters.number("a", 0), 1U);
  EXPECT_EQ(parameters.number("b", 0), UINT32_MAX);
  EXPECT_TRUE(parameters.flag("c", false));
  EXPECT_FALSE(parameters.failure());
  for (const std::string bad : {"-1", "1e3", "ten", ".", "1.2.3", "0x10"}) {
    EXPECT_EQ(code_after("a=" + bad, [](auto& given) { return given.number("a", 0); }), 0) << bad;
  }
}

TEST(SubsonicParameters, AnAbsentIdIsMissingAndAMalformedOneIsNotFound) {
  const auto read = [](auto& given) { return given.id("id"); };
  EXPECT_EQ(code_after("id=", read), 10);
  EXPECT_EQ(code_after("id=../x", read), 70);
  EXPECT_EQ(code_after("id=" + std::string(32, 'A'), read), accepted);
}

TEST(SubsonicParameters, BrokenEncodingAndTooManyValuesAreRefused) {
  EXPECT_TRUE(parsed("name=100%").failure());
  std::string form;
  for (std::size_t i = 0; i < parameters_max; ++i) {
    form += "a=1&";
  }
  EXPECT_FALSE(parsed(form).failure());
  EXPECT_TRUE(parsed(form + "a=1").failure());
}

TEST(SubsonicParameters, ExactlyOneFormOfCredentialsIsTaken) {
  const auto read = [](auto& given) { return given.credentials(); };
  for (const auto* form : {"u=a&p=b", "u=a&t=b&s=c", "apiKey=a", "u=a&p=&t=b&s=c"}) {
    EXPECT_EQ(code_after(form, read), accepted) << form;
  }
  for (const auto* form : {"", "u=a", "p=b", "u=a&t=b", "u=a&p=enc:", "apiKey=+"}) {
    EXPECT_EQ(code_after(form, read), 10) << form;
  }
  for (const auto* form : {"u=a&apiKey=b", "u=a&p=b&t=c&s=d"}) {
    EXPECT_EQ(code_after(form, read), 43) << form;
  }
  const auto typed = parsed("u=ann+&p=enc:70C3A920").credentials();
  EXPECT_EQ(typed.user, "ann");
  EXPECT_EQ(typed.password, "p\u00E9");
}

TEST(SubsonicParameters, VersionsUpTo1Point16AreSpoken) {
  const auto check = [](auto& given) { given.check_client(); };
  EXPECT_EQ(code_after("c=a&v=1.2.0", check), accepted);
  EXPECT_EQ(code_after("c=a&v=1.16.9", check), accepted);
  EXPECT_EQ(code_after("c=a&v=1.17.0", check), 30);
  EXPECT_EQ(code_after("c=a&v=2", check), 30);
  EXPECT_EQ(code_after("c=a&v=0.9", check), 20);
  EXPECT_EQ(code_after("v=1.16.1", check), 10);
}

}  // namespace
}  // namespace hearth::subsonic
