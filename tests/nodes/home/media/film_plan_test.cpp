#include "messages/base/language.hpp"
#include "nodes/home/media/film_encoding.hpp"
#include "nodes/home/media/hls_variants.hpp"
#include "nodes/home/media/playback_plan.hpp"
#include "nodes/home/media/subtitle_timing.hpp"
#include "nodes/home/media/track_choice.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace hearth::media {
namespace {

home::Item disc_rip(std::vector<home::SoundTrack> sounds) {
  home::Item film;
  film.kind = home::ItemKind::video;
  film.mime = "video/x-matroska";
  film.width = 1920;
  film.height = 1080;
  film.duration_ms = 60'000;
  auto& details = film.details;
  details.container = "matroska";
  details.video_codec = "h264";
  details.video_level = 41;
  details.bit_depth = 8;
  details.bitrate_kbps = 10'000;
  details.sounds = std::move(sounds);
  details.picture = {"high", "", 24'000, 1, 1, 2000, 15'000};
  return film;
}

home::SoundTrack spoken(const char* language, const char* codec, bool is_default = false,
                        std::uint32_t channels = 6) {
  return {language, "", codec, 1, channels, 48'000, is_default};
}

DeviceAbilities tv_without_dts() {
  return {.formats = {{home::ItemKind::video, {}, {}, {"h264", "hevc"}, {"aac", "ac3"}}},
          .video_bit_depth_max = 8,
          .codecs = {{.codec = "hevc", .bit_depth_max = 10}, {.codec = "aac", .channels_max = 2}}};
}

DeviceAbilities hls_browser() {
  return {.formats = {{home::ItemKind::video, {}, {}, {"h264"}, {"aac"}}},
          .film_target = home::RenditionFormat::hls_segment,
          .shows_hdr = false,
          .deinterlaces = false,
          .chooses_tracks = false};
}

TEST(Language, CodesAndNamesOfOneLanguageAreTheSame) {
  for (const auto* name : {"de", "deu", "ger", "GER", "de-AT", "de_DE", "German", "Deutsch"}) {
    EXPECT_TRUE(is_same_language(name, "de")) << name;
    EXPECT_FALSE(is_same_language(name, "en")) << name;
  }
  EXPECT_FALSE(is_same_language("", ""));
  EXPECT_FALSE(is_same_language("und", "und"));
  EXPECT_TRUE(is_same_language("tlh", "TLH"));
  EXPECT_EQ(language_tag("por_br"), "pt-BR");
  EXPECT_EQ(language_tag("zh-hans"), "zh-Hans");
  EXPECT_EQ(language_tag("a \"quote\""), "");
}

TEST(FilmPlan, LimitsAreThoseOfTheCodec) {
  auto film = disc_rip({spoken("eng", "ac3", true)});
  film.details.bit_depth = 10;
  const auto plan = plan_playback(film, tv_without_dts());
  EXPECT_EQ(plan.picture.reason, "The player does not decode H.264 with 10 bits.");
  EXPECT_EQ(plan.sound.handling, Handling::remux);
  film.details.video_codec = "hevc";
  EXPECT_EQ(plan_playback(film, tv_without_dts()).method, PlaybackMethod::original);
  film.details.sounds = {spoken("eng", "aac", true)};
  EXPECT_EQ(plan_playback(film, tv_without_dts()).sound.reason,
            "The player does not decode AAC with 6 channels.");
}

TEST(FilmPlan, ATvGetsTheDefaultSoundAsAc3AndTheOtherLanguages) {
  const auto film = disc_rip({spoken("rus", "dts"), spoken("eng", "dts", true)});
  const auto plan = plan_playback(film, tv_without_dts());
  EXPECT_EQ(plan.method, PlaybackMethod::remux);
  EXPECT_EQ(plan.sound.track, 1U);
  EXPECT_TRUE(encoding_of(film, plan.rendition).is_ac3);
  EXPECT_TRUE(plan.rendition.has_other_languages);
  EXPECT_THAT(sounds_in_other_languages(film, film.details.sounds[1]), ::testing::ElementsAre(0));
}

TEST(FilmPlan, APlayableTrackStandsInUnlessItIsForeignOrACommentary) {
  const auto chosen = [](const home::SoundTrack& second) {
    return plan_playback(disc_rip({spoken("eng", "dts", true), second}), tv_without_dts()).sound;
  };
  EXPECT_EQ(chosen(spoken("en", "ac3")).track, 1U);
  EXPECT_EQ(chosen(spoken("en", "ac3")).handling, Handling::remux);
  EXPECT_EQ(chosen(spoken("fre", "ac3")).track, 0U);
  EXPECT_EQ(chosen(spoken("eng", "ac3", false, 2)).track, 0U);
  auto commentary = spoken("eng", "ac3");
  commentary.is_commentary = true;
  EXPECT_EQ(chosen(commentary).track, 0U);
}

TEST(FilmPlan, ForcedLinesFollowTheSoundAndNeverReplaceTheFullTrack) {
  auto film = disc_rip({spoken("eng", "aac", true), spoken("ger", "aac")});
  film.details.subtitles = {{.language = "en", .is_forced = true, .is_default = true},
                            {.language = "de", .is_forced = true},
                            {.language = "eng", .is_for_deaf = true},
                            {.language = "eng"}};
  film.details.picture_subtitles = {{.language = "eng"}, {.language = "fre"}};
  const auto shown = [&film](const PlaybackChoices& choices) {
    return plan_playback(film, hls_browser(), choices).subtitles.track;
  };
  EXPECT_EQ(shown({}), 0U);
  EXPECT_EQ(shown({.sound = 1}), 1U);
  film.context.languages.subtitles = "en-GB";
  EXPECT_EQ(shown({}), 3U);
  EXPECT_EQ(shown({.wants_forced_only = true}), 0U);
  film.context.languages.subtitles = "fr";
  EXPECT_EQ(plan_playback(film, hls_browser()).rendition.burnt_subtitle, 1U);
  EXPECT_EQ(plan_playback(film, {}).subtitles.handling, Handling::keep);
}

TEST(FilmPlan, OpenGopsAreCopiedIntoHlsOnlyForAPlayerThatNeedsIt) {
  auto film = disc_rip({spoken("eng", "aac", true, 2)});
  auto browser = hls_browser();
  EXPECT_EQ(plan_playback(film, browser).picture.handling, Handling::keep);
  browser.needs_closed_gops = true;
  EXPECT_EQ(plan_playback(film, browser).picture.handling, Handling::remux);
  film.details.picture.has_closed_gops = true;
  EXPECT_EQ(plan_playback(film, browser).picture.handling, Handling::keep);
}

TEST(FilmPlan, OpenGopsAreNoReasonToConvert) {
  auto film = disc_rip({spoken("eng", "aac", true, 2)});
  film.details.picture.key_frame_gap_ms = 90'000;
  auto browser = hls_browser();
  browser.needs_closed_gops = true;
  EXPECT_EQ(plan_playback(film, browser).picture.handling, Handling::keep);
}

TEST(FilmPlan, HlsEncodesWhatItCannotCutOrABrowserCannotShow) {
  const auto fitting = disc_rip({spoken("eng", "ac3", true)});
  EXPECT_EQ(plan_playback(fitting, hls_browser()).method, PlaybackMethod::remux);
  std::vector<home::Item> films(6, fitting);
  films[0].details.picture.key_frame_gap_ms = 0;
  films[1].details.picture.key_frame_gap_ms = 90'000;
  films[2].details.picture.is_interlaced = true;
  films[3].details.picture.transfer = home::Transfer::hlg;
  films[4].details.picture.orientation = 3;
  films[5].details.picture.profile = "high 4:4:4 predictive";
  for (const auto& film : films) {
    const auto plan = plan_playback(film, hls_browser());
    EXPECT_EQ(plan.picture.handling, Handling::convert);
    EXPECT_THAT(plan.picture.reason, ::testing::EndsWith("."));
    EXPECT_FALSE(encoding_of(film, plan.rendition).copies_video);
  }
}

TEST(FilmPlan, ASegmentIsEncodedIfItsStreamsCannotBeCopied) {
  const auto film = disc_rip({spoken("eng", "ac3", true)});
  const auto encoding = encoding_of(
      film,
      {.format = home::RenditionFormat::hls_segment, .copies_video = true, .copies_audio = true});
  EXPECT_FALSE(encoding.copies_video || encoding.copies_audio);
}

TEST(FilmPlan, AnUprightOrAnamorphicPictureKeepsItsDetail) {
  auto film = disc_rip({});
  const auto size_at = [&film](std::uint32_t height_max) {
    const PlaybackChoices choices{.height_max = height_max, .handling_min = Handling::convert};
    const auto encoding = encoding_of(film, plan_playback(film, hls_browser(), choices).rendition);
    return std::pair(encoding.width, encoding.height);
  };
  std::swap(film.width, film.height);
  EXPECT_EQ(size_at(0), std::pair(1080U, 1920U));
  EXPECT_EQ(size_at(720), std::pair(720U, 1280U));
  film.width = 720;
  film.height = 480;
  film.details.picture.pixel_width = 8;
  film.details.picture.pixel_height = 9;
  EXPECT_EQ(size_at(0), std::pair(720U, 540U));
}

TEST(HlsPlaylist, SegmentsEndAtKeyFrames) {
  const auto starts = [](bool is_copied, const std::vector<std::uint64_t>& key_frames_ms) {
    std::vector<std::uint64_t> found;
    const auto note = [&found](const home::Rendition& segment) {
      found.push_back(segment.start_ms);
      return std::string("segment");
    };
    home::Item film;
    film.duration_ms = 30'000;
    EXPECT_TRUE(hls_playlist(film, {.starts_at_key_frame = is_copied}, key_frames_ms, note));
    return found;
  };
  EXPECT_THAT(starts(true, {0, 1000, 4500, 9000, 14'000, 16'000, 29'800}),
              ::testing::ElementsAre(0, 4500, 14'000));
  EXPECT_THAT(starts(false, {0, 10'000, 20'000}),
              ::testing::ElementsAre(0, 4000, 10'000, 14'000, 20'000, 24'000, 28'000));
}

TEST(HlsVariants, ACopiedPictureHasNoConvertedVariant) {
  const auto film = disc_rip({spoken("eng", "ac3", true)});
  const auto text = hls_variants(
      film, plan_playback(film, hls_browser()).rendition, {},
      [](const home::Rendition& variant) { return std::to_string(variant.bitrate_max_kbps); });
  EXPECT_THAT(text, ::testing::HasSubstr(
                        ":BANDWIDTH=15561000,AVERAGE-BANDWIDTH=10452000,"
                        "CODECS=\"avc1.640029,mp4a.40.2\",RESOLUTION=1920x1080,FRAME-RATE=24.000"));
  EXPECT_THAT(text, ::testing::EndsWith("\n0\n"));
}

TEST(HlsVariants, ACopiedHdrPictureWithSubtitlesAlsoComesInSdr) {
  auto film = disc_rip({spoken("eng", "ac3", true)});
  const auto copy = plan_playback(film, hls_browser()).rendition;
  film.details.picture.transfer = home::Transfer::pq;
  const auto url_of = [](const home::Rendition& variant) {
    return std::string(variant.copies_video ? "copy" : "converted");
  };
  EXPECT_THAT(hls_variants(film, copy, {true}, url_of),
              ::testing::ContainsRegex("RANGE=PQ.*\ncopy\n.*RANGE=SDR.*\nconverted\n$"));
  EXPECT_THAT(hls_variants(film, copy, {}, url_of), ::testing::EndsWith("\ncopy\n"));
}

TEST(HlsVariants, LowerQualitiesFollowAConvertedPicture) {
  const auto text = hls_variants(
      disc_rip({spoken("eng", "ac3", true)}), {home::RenditionFormat::hls_segment}, {},
      [](const home::Rendition& variant) { return std::to_string(variant.bitrate_max_kbps); });
  EXPECT_THAT(text,
              ::testing::ContainsRegex("\n0\n.*1280x720.*\n3000\n.*\n1400\n.*640x360.*\n600\n$"));
}

TEST(SubtitleTiming, WebVttKeepsItsStylesAndSettings) {
  EXPECT_EQ(shifted_subtitles("WEBVTT\n\nSTYLE\n::cue {}\n\n00:01.000 --> 00:02.000\nGone\n\n"
                              "id\n59:59.500 --> 1:00:01.000 line:0\nKept\n",
                              3'599'000),
            "WEBVTT\n\nSTYLE\n::cue {}\n\nid\n00:00:00.500 --> 00:00:02.000 line:0\nKept\n");
}

}  // namespace
}  // namespace hearth::media
