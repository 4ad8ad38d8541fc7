#include "nodes/home/scan/decode/tag_forms.hpp"

#include "nodes/home/scan/decode/ascii.hpp"
#include "nodes/home/scan/song_files.hpp"

#include <gtest/gtest.h>

#include <string>
#include <utility>

namespace hearth::home {
namespace {

TEST(TagForms, ADateKeepsThePrecisionThatIsCertain) {
  for (const auto& [text, date] : {std::pair{"1999", "1999"},
                                   {"1999-5", "1999-05"},
                                   {"19990517", "1999-05-17"},
                                   {"1999/05/17", "1999-05-17"},
                                   {"1999-05-17T08:00:00Z", "1999-05-17"},
                                   {"1999-02-31", "1999-02"},
                                   {"1999-00-00", "1999"},
                                   {"1975-1980", "1975"},
                                   {"05/06/1999", "1999"},
                                   {"May 1999", "1999"},
                                   {"0000", ""}}) {
    EXPECT_EQ(normal_date(text), date) << text;
  }
}

TEST(TagForms, GainsOfAllKindsLeadToOneLevel) {
  EXPECT_EQ(gain_text(leading_decimal("+3,2 dB")), "3.20 dB");
  EXPECT_EQ(gain_text(leading_decimal("nan")), "");
  EXPECT_EQ(gain_text(leading_decimal("+64.82 dB")), "");
  EXPECT_EQ(peak_text(leading_decimal("0.000000")), "");
  EXPECT_EQ(gain_text(gain_of_r128("-3200")), "-7.50 dB");
  const auto check = read_sound_check(" 00000FA0 00002710 0 0 0 0 00004000 00002000 0 0");
  EXPECT_EQ(gain_text(check.gain_db), "-10.00 dB");
  EXPECT_EQ(peak_text(check.peak), "0.500000");
  EXPECT_FALSE(read_sound_check("00000FA0 00002710").gain_db);
}

TEST(TagForms, EveryTaggersFiveStepsAreFiveStars) {
  for (const auto& [steps, scale] : {std::pair{"1 64 128 196 255", RatingScale::popm},
                                     {"51 102 153 204 255", RatingScale::popm},
                                     {"1 25 50 75 99", RatingScale::windows},
                                     {"19 39 59 79 99", RatingScale::windows},
                                     {"0.2 0.4 0.6 0.8 1", RatingScale::fraction},
                                     {"0.2 0.4 0.6 0.8 1.0", RatingScale::unstated},
                                     {"1 2 3 4 5", RatingScale::unstated},
                                     {"20 40 60 80 100", RatingScale::unstated}}) {
    std::string stars;
    for (std::string_view rest = steps; !rest.empty();) {
      stars += std::to_string(stars_in(take_field(rest, " "), scale));
    }
    EXPECT_EQ(stars, "12345") << steps;
  }
  EXPECT_EQ(stars_in("0", RatingScale::popm), 0);
  EXPECT_EQ(stars_in("PG-13", RatingScale::unstated), 0);
}

TEST(TagForms, AFolderOfAudiobooksHoldsNothingElse) {
  for (const auto* path :
       {"/srv/Audiobooks/Tale/1.mp3", "/srv/Meine Hörbücher/1.mp3", "/a.M4B"}) {
    EXPECT_TRUE(is_audiobook_path(path)) << path;
  }
  for (const auto* path :
       {"/Music and Audiobooks/1.mp3", "/Audiobooks, songs/1.mp3", "/Music/Audiobook.mp3"}) {
    EXPECT_FALSE(is_audiobook_path(path)) << path;
  }
}

}  // namespace
}  // namespace hearth::home
