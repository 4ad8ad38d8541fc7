#include "messages/base/names.hpp"

#include <gtest/gtest.h>

#include <array>
#include <random>
#include <string>
#include <vector>

namespace hearth {
namespace {

TEST(Names, LoseOuterSpacesAndInvisibleCharacters) {
  for (const auto* typed :
       {"tina ", " tina", "\ttina\r\n", "tina\u00a0", "\u3000tina", "tina\u200b", "\ufefftina",
        "ti\u00adna", "tina \u2060", "tina\u3164"}) {
    EXPECT_EQ(visible_name(typed), "tina") << typed;
  }
  EXPECT_EQ(visible_name("The \u00a0Anns"), "The Anns");
  EXPECT_EQ(trimmed_name(" a  \u2764\ufe0f\u00a0"), "a  \u2764\ufe0f");
}

TEST(Names, ANameThatShowsNothingIsCalledEmpty) {
  for (const auto* name : {"", "   ", "\u200b"}) {
    EXPECT_EQ(check_new_name(name).error().detail, "the name is empty: type a name");
  }
}

TEST(Names, NewOnesHoldNoControlsAndSomethingVisible) {
  const std::string right_to_left_override{'\xe2', '\x80', '\xae'};
  const std::string isolate{'\xe2', '\x81', '\xa7'};
  for (const auto& name : std::vector<std::string>{"", " ", "\u200b", "a\n", "a\xc2\x9b", "a\u2028",
                                                   "a\xff", "a" + right_to_left_override,
                                                   "a" + isolate, std::string(257, 'a')}) {
    EXPECT_FALSE(check_new_name(name)) << name;
  }
  for (const auto* name :
       {"Ann's phone", "\u5c4b\u6839", "\u0645\u06cc\u200c\u0631", "\U0001f469\u200d\U0001f4bb"}) {
    EXPECT_TRUE(check_new_name(name)) << name;
  }
}

TEST(Names, AnExactMatchWinsOverSimilarOnes) {
  using Texts = std::vector<std::string>;
  const auto match = [](const char* typed) {
    return match_by_name(Texts{"Films", "films", "Caf\u00e9", " "}, typed,
                         [](const auto& name) { return name; });
  };
  EXPECT_EQ(match("films"), Texts{"films"});
  EXPECT_EQ(match("FILMS"), (Texts{"Films", "films"}));
  EXPECT_EQ(match("cafe\u0301 "), Texts{"Caf\u00e9"});
  EXPECT_EQ(match(""), Texts{});
}

TEST(Names, ConvertingTwiceChangesNothing) {
  constexpr std::array pieces{"a", "B", " ", "\t", "\u00a0", "\u200b", "\u0301", "\u00df", "\xff"};
  for (unsigned seed = 0; seed < 1000; ++seed) {
    std::minstd_rand random(seed);
    std::string name;
    for (unsigned i = 0; i < seed % 9; ++i) {
      name += pieces.at(random() % pieces.size());
    }
    EXPECT_EQ(visible_name(visible_name(name)), visible_name(name)) << seed;
    EXPECT_EQ(trimmed_name(trimmed_name(name)), trimmed_name(name)) << seed;
    EXPECT_EQ(name_key(trimmed_name(name)), name_key(name)) << seed;
  }
}

TEST(Names, ANewOneIsAcceptedIfAnythingOfItIsVisible) {
  constexpr std::array pieces{"~", " ", "\u00a0", "\u200b", "\u3164", "\u00df"};
  for (unsigned seed = 0; seed < 1000; ++seed) {
    std::minstd_rand random(seed);
    std::string name;
    for (unsigned i = 0; i < seed % 5; ++i) {
      name += pieces.at(random() % pieces.size());
    }
    EXPECT_EQ(static_cast<bool>(check_new_name(name)), !visible_name(name).empty()) << seed;
    EXPECT_FALSE(check_new_name(name + "\x7f")) << seed;
  }
}

}  // namespace
}  // namespace hearth
