// tests/system/library/music/cue_test.py has the encodings, and what a player gets.

#include "nodes/home/scan/cue_text.hpp"

#include <gtest/gtest.h>

#include <string>

namespace hearth::home {
namespace {

/// Each file with its disc, and each track with its number, first frame and title.
std::string cue_outline(std::string_view text) {
  std::string outline;
  for (const auto& [name, sheet] : parse_cue_sheet(text)) {
    outline += "[" + name + " " + std::to_string(sheet.disc) + "]";
    for (const auto& track : sheet.tracks) {
      outline += " " + std::to_string(track.number) + "@" + std::to_string(track.first_frame) +
                 track.title;
    }
  }
  return outline;
}

TEST(CueText, TakesAnyCaseQuotingAndLineEnd) {
  EXPECT_EQ(cue_outline("file My Disc.wav wave\rtrack 1 audio\r\ttitle Bare words\rindex 1 0:1\r\r"
                        "TRACK 02 AUDIO\nTITLE \"The \"Inner\" one\"\nINDEX 01 108:48:69"),
            "[My Disc.wav 0] 1@75Bare words 2@489669The \"Inner\" one");
}

TEST(CueText, ATrackIsInTheFileOfItsFirstIndexAlsoIfItIsRepeated) {
  EXPECT_EQ(cue_outline("FILE \"a/1.flac\" WAVE\nTRACK 01 AUDIO\nINDEX 01 00:00:00\n"
                        "TRACK 02 AUDIO\nTITLE B\nINDEX 00 03:48:68\nFILE \"2.flac\" WAVE\n"
                        "TRACK 02 AUDIO\nTITLE B\nINDEX 01 00:00:00\nINDEX 02 00:09:00\n"),
            "[1.flac 0] 1@0[2.flac 0] 2@0B");
}

TEST(CueText, DataTracksAndTimesThatGoBackAreLeftOut) {
  EXPECT_EQ(cue_outline("TRACK 01 MODE1/2352\nINDEX 01 00:00:00\nTRACK 02 AUDIO\n"
                        "INDEX 01 00:02:00\nTRACK 03 AUDIO\nINDEX 01 00:01:00\nTRACK 04 AUDIO\n"
                        "TRACK 02 AUDIO\nINDEX 00 00:03:00\nTRACK 09 AUDIO\nINDEX 01 soon\n"),
            "[ 0] 2@150 3@225");
}

TEST(CueText, NumbersThatStartAgainInAnotherFileAreAnotherDisc) {
  const std::string disc =
      " WAVE\nTRACK 01 AUDIO\nINDEX 01 0:0:0\nTRACK 02 AUDIO\nINDEX 01 0:0:9\n";
  EXPECT_EQ(cue_outline("FILE a" + disc + "FILE b" + disc), "[a 1] 1@0 2@9[b 2] 1@0 2@9");
}

TEST(CueText, RemarksBecomeTags) {
  const auto files = parse_cue_sheet(
      "REM DATE 1987-11-15\nREM DISCNUMBER 2\nREM GENRE \"Art Rock\"\nCATALOG 0000000000000\n"
      "REM REPLAYGAIN_ALBUM_GAIN -6.1 dB\nREM REPLAYGAIN_OTHER 1\nFILE a WAVE\nTRACK 01 AUDIO\n"
      "SONGWRITER \"Bach\"\nISRC GBAYE0200770\nINDEX 01 00:00:00\n");
  ASSERT_EQ(files.size(), 1U);
  const CueSheet expected{
      .genre = "Art Rock",
      .year = 1987,
      .disc = 2,
      .tags = {{"replaygain_album_gain", "-6.1 dB"}},
      .tracks = {{.number = 1, .tags = {{"composer", "Bach"}, {"isrc", "GBAYE0200770"}}}}};
  EXPECT_EQ(files.front().sheet, expected);
}

}  // namespace
}  // namespace hearth::home
