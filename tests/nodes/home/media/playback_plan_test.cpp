#include "nodes/home/media/playback_plan.hpp"

#include "nodes/home/media/encoding.hpp"
#include "nodes/home/media/hls_playlist.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <random>
#include <string>

namespace hearth::media {
namespace {

using home::ItemKind;
using home::RenditionFormat;

home::Item track(const std::string& container, const std::string& codec) {
  home::Item item;
  item.kind = ItemKind::audio;
  item.details = {.container = container,
                  .audio_codec = codec,
                  .bitrate_kbps = 256,
                  .sample_rate_hz = 44'100,
                  .channels = 2};
  return item;
}

home::Item film(const std::string& container, const std::string& video, const std::string& audio) {
  auto item = track(container, audio);
  item.kind = ItemKind::video;
  item.width = 1920;
  item.height = 1080;
  item.details.video_codec = video;
  item.details.bitrate_kbps = 8000;
  return item;
}

DeviceAbilities console() {
  return {.formats = {{.kind = ItemKind::audio, .containers = {"mp3", "adts", "wav"}},
                      {ItemKind::video, {}, {"mp4", "mpegts"}, {"h264"}, {"aac", "ac3"}},
                      {.kind = ItemKind::image, .mimes = {"image/jpeg"}}},
          .audio_target = RenditionFormat::lpcm,
          .sample_rate_max_hz = 48'000,
          .height_max = 1080,
          .video_bit_depth_max = 8,
          .h264_level_max = 42};
}

PlaybackMethod method_for(const home::Item& item, std::uint32_t bitrate_max_kbps = 0) {
  return plan_playback(item, console(), {bitrate_max_kbps}).method;
}

TEST(PlaybackPlan, WhatADevicePlaysIsLeftAlone) {
  EXPECT_EQ(method_for(track("mp3", "mp3"), 256), PlaybackMethod::original);
  EXPECT_EQ(method_for(film("mp4", "h264", "")), PlaybackMethod::original);
  EXPECT_EQ(plan_playback(film("matroska", "av1", "dts"), {}).method, PlaybackMethod::original);
}

TEST(PlaybackPlan, AWrongContainerNeedsOnlyARemux) {
  EXPECT_EQ(method_for(track("mp4", "aac")), PlaybackMethod::remux);
  EXPECT_TRUE(plan_playback(film("matroska", "h264", "ac3"), console()).rendition.copies_audio);
  const auto plan = plan_playback(film("matroska", "h264", "eac3"), console());
  EXPECT_EQ(plan.method, PlaybackMethod::remux);
  EXPECT_FALSE(plan.rendition.copies_audio);
}

TEST(PlaybackPlan, EachLimitForcesATranscode) {
  const auto fitting = film("mp4", "h264", "aac");
  auto deep = fitting;
  deep.details.bit_depth = 10;
  auto tall = fitting;
  tall.height = 2160;
  auto demanding = fitting;
  demanding.details.video_level = 51;
  for (const auto& item : {deep, tall, demanding, film("mp4", "hevc", "aac")}) {
    EXPECT_EQ(method_for(item), PlaybackMethod::transcode);
  }
  EXPECT_EQ(method_for(fitting, 7999), PlaybackMethod::transcode);
}

TEST(PlaybackPlan, LpcmGivesWayToMp3UnderABitRateLimit) {
  auto item = track("wav", "pcm_s16le");
  item.details.sample_rate_hz = 88'200;
  EXPECT_EQ(mime_of(item, plan_playback(item, console()).rendition),
            "audio/L16;rate=44100;channels=2");
  EXPECT_EQ(extension_of(item, plan_playback(item, console(), {1000}).rendition), "mp3");
}

TEST(PlaybackPlan, AnUnknownPictureFormatBecomesJpeg) {
  home::Item photo;
  photo.kind = ItemKind::image;
  photo.mime = "image/heic";
  EXPECT_EQ(plan_playback(photo, console()).rendition.format, RenditionFormat::jpeg);
}

TEST(Encoding, AnyAcceptedRenditionStaysWithinItsLimits) {
  std::mt19937 random(1);
  const auto number = [&random] {
    const std::uint64_t bits = random();
    return static_cast<std::uint32_t>(bits >> (random() % 40));
  };
  const auto item = film("matroska", "vp9", "flac");
  int accepted = 0;
  for (int round = 0; round < 20'000; ++round) {
    const home::Rendition asked{static_cast<RenditionFormat>(random() % 12),
                                number(),
                                number(),
                                0,
                                number(),
                                number(),
                                number(),
                                number(),
                                number(),
                                true,
                                true};
    if (!check_transcode(item, asked)) {
      continue;
    }
    ++accepted;
    const auto got = encoding_of(item, asked);
    ASSERT_FALSE(got.copies_audio || got.copies_video);
    ASSERT_GE(got.audio_kbps, 8U);
    ASSERT_TRUE(is_within(got.audio_kbps + got.video_max_kbps, asked.bitrate_max_kbps));
    ASSERT_TRUE(is_within(got.height_max, asked.height_max) && got.height_max <= 1080);
    ASSERT_TRUE(is_within(got.channels, asked.channels) && got.channels >= 1);
    ASSERT_TRUE(is_within(got.sample_rate_hz, asked.sample_rate_hz) ||
                asked.format == RenditionFormat::opus);
  }
  EXPECT_GT(accepted, 2000);
}

TEST(HlsPlaylist, SegmentsCoverTheDurationAndATinyRemainderJoinsTheLast) {
  const auto url = [](const home::Rendition& segment) {
    return std::to_string(segment.start_ms) + '+' + std::to_string(segment.length_ms);
  };
  const auto playlist = [&url](std::uint64_t duration_ms) {
    home::Item film;
    film.duration_ms = duration_ms;
    return hls_playlist(film, {}, {}, url);
  };
  EXPECT_THAT(playlist(8020).value(),
              ::testing::EndsWith("#EXT-X-TARGETDURATION:4\n#EXT-X-INDEPENDENT-SEGMENTS\n"
                                  "#EXTINF:4.000,\n0+4000\n"
                                  "#EXTINF:4.020,\n4000+4020\n#EXT-X-ENDLIST\n"));
  EXPECT_THAT(playlist(8500).value(), ::testing::HasSubstr("#EXTINF:0.500,\n8000+500\n"));
  EXPECT_FALSE(playlist(0));
  EXPECT_FALSE(playlist(UINT64_MAX));
}

}  // namespace
}  // namespace hearth::media
