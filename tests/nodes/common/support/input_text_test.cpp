// Text and values as people type and save them.

#include "messages/base/fixed_bytes.hpp"
#include "messages/base/outside_text.hpp"
#include "messages/base/text.hpp"
#include "messages/base/user_folders.hpp"
#include "messages/directory/pairing_code.hpp"
#include "messages/seal/recovery_key.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/text/quantity.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/common/support/text/typed_duration.hpp"
#include "storage/input/toml_text.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <map>
#include <random>
#include <string>
#include <vector>

namespace hearth {
namespace {

using namespace std::string_literals;

TEST(DecodeText, ReadsWhatWindowsEditorsSave) {
  EXPECT_EQ(decode_text("\uFEFFpass"), "pass");
  EXPECT_EQ(decode_text("\xFF\xFEp\0\xE4\0\x3D\xD8\x11\xDD"s), "p\u00E4\U0001F511");
  EXPECT_EQ(decode_text("\xFE\xFF\0p\xD8\x3D"s), "p\uFFFD");
  EXPECT_EQ(decode_text(" p\xE4 "), " p\xE4 ");
}

TEST(Split, KeepsEmptyPartsOnlyAtOneSeparator) {
  using Views = std::vector<std::string_view>;
  EXPECT_EQ(split("", '/'), Views{""});
  EXPECT_EQ(split("/a//b/", '/'), (Views{"", "a", "", "b", ""}));
  EXPECT_TRUE(split_at_any("", ",;").empty());
  EXPECT_EQ(split_at_any(",a;,b,", ",;"), (std::vector<std::string>{"a", "b"}));
}

TEST(Trim, RemovesBlanksAtBothEnds) {
  EXPECT_EQ(trim("\t a b\r\n"), "a b");
  EXPECT_EQ(trim(" \n"), "");
  EXPECT_EQ(trim(" a\n", " "), "a\n");
}

TEST(FromHex, TakesOnlyWholePairsOfDigits) {
  EXPECT_EQ(from_hex(""), Bytes());
  EXPECT_EQ(from_hex("00aBfF"), (Bytes{0x00, 0xAB, 0xFF}));
  for (const auto& bad : {"a"s, "abc"s, "ab "s, " ab"s, "ab:cd"s, "0g"s, "ab\0\0"s}) {
    EXPECT_EQ(from_hex(bad), std::nullopt) << bad;
  }
}

TEST(TypedSecrets, MayHaveAnyDashOrSpace) {
  const seal::SecretKey key(std::array<std::uint8_t, 32>{7});
  for (const std::string gap : {"\u2013", "\u2011", "\u2212", "\u00A0", "\u200B", "\r\n", "\t"}) {
    EXPECT_EQ(directory::read_pairing_code("k7m" + gap + "2px\r"), "K7M2PX");
    EXPECT_EQ(seal::read_recovery_key(seal::recovery_key_text(key).replace(4, 1, gap)), key);
  }
}

TEST(Printable, MasksControlsAndOverridesButNoScript) {
  EXPECT_EQ(cli::printable("\x1b[1m \xC2\x9B \x9B \u202Ex\u202C \u2067y\u2069\n"),
            "?[1m ? ? ?x? ?y??");
  const std::string scripts = "Bj\u00F6rk \u05D0\u200F \u6771 \U0001F469\u200D\U0001F3A4";
  EXPECT_EQ(cli::printable(scripts), scripts);
}

TEST(LogLines, EscapeControlsThatJsonAllows) {
  const std::vector<logs::Field> fields{{"file", "\xC2\x9B\u202E\u202C"}};
  EXPECT_EQ(logs::format_line(true, fields), R"({"file":"\u009b\u202e\u202c"})");
  EXPECT_EQ(logs::format_line(false, fields), R"(file="\u009b\u202e\u202c")");
}

TEST(Quantity, ReadsBytesAsPeopleTypeThem) {
  EXPECT_EQ(parse_bytes("1.5TB"), 1'500'000'000'000U);
  EXPECT_EQ(parse_bytes(" 500\u00A0gb\r"), 500'000'000'000U);
  EXPECT_EQ(parse_bytes("2.5 MiB"), 2'621'440U);
  EXPECT_EQ(parse_bytes("18446.744073709551615PB"), ~std::uint64_t{0});
  for (const auto* wrong : {"", "GB", "1,5TB", "1.500", "1.2.3GB", "-1", "1 5GB", "18446.8PB"}) {
    EXPECT_FALSE(parse_bytes(wrong)) << wrong;
  }
}

TEST(Quantity, ReadsRatesAsPeopleTypeThem) {
  for (const auto* same : {"100Mbit", "100 mbit/s", "0.1 Gbit/s", "100mbps", "100 Mb/s", "100MBit",
                           "12.5MB/s", "12.5 MBps", "12500 kB", "12.5 MByte/sec"}) {
    EXPECT_EQ(parse_rate(same), 12'500'000U) << same;
  }
  EXPECT_EQ(parse_rate("8 MiB/s"), 8U << 20U);
  for (const auto* wrong :
       {"", "100", "1G", "100mb/s", "100MBPS", "Mbit", "1,5Gbit", "9MBbit", "-5Mbit", "5MB/min"}) {
    EXPECT_FALSE(parse_rate(wrong)) << wrong;
  }
}

TEST(Quantity, ReadsDecimalsExactly) {
  std::mt19937_64 random(1);
  for (int round = 0; round < 500; ++round) {
    const auto bytes = random() | (std::uint64_t{1} << 40U);
    auto text = std::to_string(bytes);
    EXPECT_EQ(parse_bytes(text.insert(text.size() - 9, ".") + "GB"), bytes);
  }
}

constexpr std::int64_t longest_duration_s = 4'294'967'295;

std::int64_t typed_seconds(const std::string& text) {
  return cli::parse_duration(text).value_or(std::chrono::seconds(-1)).count();
}

TEST(TypedDuration, ReadsEveryFormAndRefusesTheRest) {
  const std::map<std::int64_t, std::vector<std::string>> forms{
      {0, {"0s", "0m"}},
      {30, {"30s", "30 s", "030s"}},
      {60, {"1m", "1min", "1 minute", "0.02h"}},
      {5400, {"90m", "90 mins", "90 Minutes", "1.5h", "1h30m", "1 hour 30 min", "30m1H", "5400s"}},
      {86'400, {"86400s", "24 hours", "1D", "1.d", " 1\u00A0day ", "1d0s"}},
      {1'209'600, {"2w", "2 Weeks", "14 days", "1 week 7d"}},
      {longest_duration_s, {"4294967296s", "18446744073709551615m", "9999w9999w"}},
      {-1,
       {"", " ", "d", "30", "1h30", "-1d", "1,5h", ".5h", "1.5m", "1.5s", "6M", "6M1s", "6 months",
        "1y", "5ms", "18446744073709551616s", "999999999999999999h"}}};
  for (const auto& [seconds, texts] : forms) {
    for (const auto& text : texts) {
      EXPECT_EQ(typed_seconds(text), seconds) << text;
    }
  }
  EXPECT_EQ(cli::duration_seconds("--for", "1h30m").value(), 5400U);
  EXPECT_FALSE(cli::duration_seconds("--for", "0s"));
}

TEST(TypedDuration, IsTheSaturatedSumOfItsTerms) {
  const std::array<std::pair<const char*, std::int64_t>, 5> units{
      {{"s", 1}, {" min ", 60}, {"h", 3600}, {"D", 86'400}, {" weeks", 604'800}}};
  std::mt19937_64 random(33);
  for (int round = 0; round < 2000; ++round) {
    std::string text;
    std::int64_t sum = 0;
    for (auto terms = 1 + random() % 4; terms > 0; --terms) {
      const auto& [unit, factor] = units.at(random() % units.size());
      const auto shift = 24 + random() % 40;
      const auto number = static_cast<std::int64_t>(random() >> shift);
      text += std::to_string(number) + unit;
      sum += number * factor;
    }
    ASSERT_EQ(typed_seconds(text), std::min(sum, longest_duration_s)) << text;
  }
}

TEST(Escaping, FollowsTheCallersRules) {
  EXPECT_EQ(ascii_lower("@AZ[\u00C4"), "@az[\u00C4");
  EXPECT_EQ(percent_encoded("aZ0-._~ /\u00E4"), "aZ0-._~%20%2F%C3%A4");
  EXPECT_EQ(percent_encoded("/\u00E4", "/", HexCase::lower), "/%c3%a4");
  EXPECT_EQ(percent_decoded("+%2f%C3%A4%2541"), "+/\u00E4%41");
  for (const std::string bad : {"%", "%4", "%zz", "%-1"}) {
    EXPECT_FALSE(percent_decoded("%41" + bad)) << bad;
    EXPECT_EQ(percent_decoded("%41" + bad, BadEscape::keep), "A" + bad);
  }
  EXPECT_EQ(markup_escaped("<<a\"'&>b"), "&lt;&lt;a\"'&amp;&gt;b");
  EXPECT_EQ(markup_escaped("<\"'\n", "\"'\n"), "<&quot;&#39;&#10;");
  EXPECT_EQ(markup_escaped(""), "");
}

TEST(UserFolders, IgnoreEmptyAndRelativeVariables) {
  std::map<std::string, std::string> variables;
  const auto lookup = [&variables](const char* name) { return variables[name]; };
  EXPECT_EQ(user_folder(UserFolder::data, lookup), "/var/lib/hearth");
  EXPECT_EQ(expand_home("~/Music", lookup), "~/Music");
  variables = {{"HOME", "/home/ann"}, {"XDG_DATA_HOME", "rel"}, {"XDG_CONFIG_HOME", "/conf"}};
  EXPECT_EQ(user_folder(UserFolder::data, lookup), "/home/ann/.local/share/hearth");
  EXPECT_EQ(user_folder(UserFolder::config, lookup), "/conf/hearth");
  EXPECT_EQ(expand_home("~/Music", lookup), "/home/ann/Music");
  EXPECT_EQ(expand_home("~ben/Music", lookup), "~ben/Music");
}

std::string dotted_key(int parts) {
  std::string key = "a";
  for (int part = 1; part < parts; ++part) {
    key += part % 2 == 0 ? ".a" : " . 'a'";
  }
  return key;
}

bool is_taken_as_toml(const std::string& text) {
  return std::holds_alternative<toml::table>(input::parse_toml(text));
}

TEST(Nesting, EndsAtThirtyTwoLevels) {
  for (const int levels : {32, 33, 100'000}) {
    const auto count = static_cast<std::size_t>(levels);
    EXPECT_EQ(is_taken_as_toml(dotted_key(levels) + " = 1.5"), levels == 32);
    EXPECT_EQ(is_taken_as_toml("[[" + dotted_key(levels) + "]]"), levels == 32);
    EXPECT_EQ(is_taken_as_toml("a = " + std::string(count, '[') + std::string(count, ']')),
              levels == 32);
  }
}

TEST(Nesting, AgreesWithTheParserOnWhereStringsAndCommentsEnd) {
  const std::array<std::string, 10> pieces{
      "\"", "'",  R"(""")", std::string(3, '\''), "\\",
      "#",  "\n", "1",      std::string(40, '.'), std::string(40, '{')};
  std::mt19937 random(1);
  int valid = 0;
  for (int round = 0; round < 20'000; ++round) {
    std::string text = "x = ";
    for (auto left = 2 + random() % 5; left > 0; --left) {
      text += pieces.at(random() % pieces.size());
    }
    try {
      valid += static_cast<int>(toml::parse(text).size());
    } catch (const toml::parse_error&) {
      continue;
    }
    ASSERT_FALSE(input::find_deep_nesting(text)) << text;
    ASSERT_TRUE(input::find_deep_nesting(text + "\n" + dotted_key(33))) << text;
  }
  EXPECT_GT(valid, 300);
}

}  // namespace

}  // namespace hearth
