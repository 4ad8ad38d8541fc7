#include "nodes/home/subsonic/element.hpp"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <random>
#include <string>

namespace hearth::subsonic {
namespace {

std::string written(const Element& element) {
  std::string out;
  element.write("e", out);
  return out;
}

std::string sample_in(Format format) {
  ElementList songs(format, "song");
  songs.add(Element(format).text("id", "a")).add(Element(format).content("b"));
  return written(Element(format)
                     .list(songs)
                     .number("n", 7)
                     .flag("f", false)
                     .time("t", 86'400'500)
                     .optional_text("absent", "")
                     .optional_number("absent", 0)
                     .optional_time("absent", 0)
                     .child("one", Element(format))
                     .list(ElementList(format, "none"))
                     .list(ElementList(format, "versions").add(1).add(2)));
}

TEST(SubsonicElement, ALongListIsTheSameWhetherItIsMovedOrCopied) {
  for (const auto format : {Format::json, Format::xml}) {
    ElementList songs(format, "song");
    std::string members;
    for (unsigned number = 0; number < 3000; ++number) {
      songs.add(Element(format).number("id", number));
      members += format == Format::xml ? R"(<song id=")" + std::to_string(number) + R"("/>)"
                                       : R"(,{"id":)" + std::to_string(number) + "}";
    }
    auto root = Element(format).child("all", Element(format).flag("f", true).list(songs));
    const auto copied = written(root);
    EXPECT_EQ(copied, format == Format::xml
                          ? R"(<e><all f="true">)" + members + "</all></e>"
                          : R"({"all":{"f":true,"song":[)" + members.substr(1) + "]}}");
    std::string moved = "head";
    std::move(root).write("e", moved);
    EXPECT_EQ(moved, "head" + copied);
  }
}

TEST(SubsonicElement, OneShapeIsWrittenInBothFormats) {
  EXPECT_EQ(sample_in(Format::xml),
            R"(<e n="7" f="false" t="1970-01-02T00:00:00Z"><song id="a"/><song>b</song><one/>)"
            R"(<versions>1</versions><versions>2</versions></e>)");
  EXPECT_EQ(sample_in(Format::json),
            R"({"song":[{"id":"a"},{"value":"b"}],"n":7,"f":false,"t":"1970-01-02T00:00:00Z",)"
            R"("one":{},"none":[],"versions":[1,2]})");
}

TEST(SubsonicElement, XmlEscapesMarkupAndReplacesWhatItCannotCarry) {
  EXPECT_EQ(written(Element(Format::xml).text("a", "<\"&\t\n\x01\uFFFF\u00E9").content("]]>")),
            "<e a=\"&lt;&quot;&amp;&#9;&#10;\uFFFD\uFFFD\u00E9\">]]&gt;</e>");
  EXPECT_EQ(written(Element(Format::xml).text("a", "x\xFF<")), R"(<e a="x?&lt;"/>)");
}

TEST(SubsonicElement, AnyAsciiTextSurvivesJsonAndAddsNoMarkupToXml) {
  std::mt19937 random(22);
  for (int round = 0; round < 2000; ++round) {
    std::string text(random() % 12, ' ');
    for (auto& c : text) {
      c = static_cast<char>(random() % 128);
    }
    ASSERT_EQ(nlohmann::json::parse(written(Element(Format::json).text("a", text)))["a"], text);
    const auto xml = written(Element(Format::xml).text("a", text));
    ASSERT_EQ(xml.find_first_of("<>\"\n", 6), xml.size() - 3) << xml;
  }
}

TEST(SubsonicElement, TimesStayWithinFourDigitYears) {
  EXPECT_EQ(written(Element(Format::xml).time("a", -5).time("b", INT64_MAX)),
            R"(<e a="1970-01-01T00:00:00Z" b="9999-12-31T23:59:59Z"/>)");
}

}  // namespace
}  // namespace hearth::subsonic
