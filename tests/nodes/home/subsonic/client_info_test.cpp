#include "nodes/home/subsonic/client_info.hpp"

#include "nodes/home/subsonic/rendition_token.hpp"

#include <gtest/gtest.h>

#include <string>

namespace hearth::subsonic {
namespace {

using home::RenditionFormat;

home::Item song_in(const std::string& container, const std::string& codec,
                   std::uint32_t channels = 2) {
  home::Item song;
  song.kind = home::ItemKind::audio;
  song.mime = "audio/any";
  song.duration_ms = 60'000;
  song.details = {.container = container,
                  .audio_codec = codec,
                  .bitrate_kbps = 256,
                  .sample_rate_hz = 44'100,
                  .channels = channels};
  return song;
}

/// The app prefers AAC to Opus, and plays `direct` as it is.
home::Rendition decided(const home::Item& song, const std::string& direct,
                        const std::string& more = "") {
  const auto client = read_client_info(R"({"directPlayProfiles": [)" + direct + R"(],
      "transcodingProfiles": [{"container": "aac", "audioCodec": "aac", "maxAudioChannels": 2},
                              {"container": "opus", "audioCodec": "opus"}])" +
                                       more + "}");
  return decide_transcode(song, client.value())
      .rendition.value_or(home::Rendition{RenditionFormat::jpeg});
}

TEST(SubsonicClientInfo, AppsMayUseTheirOwnNamesForContainersAndCodecs) {
  EXPECT_EQ(decided(song_in("mp4", "alac"), R"({"containers": ["M4A"], "audioCodecs": ["alac"]})"),
            home::Rendition{});
  const auto* wav = R"({"containers": ["wav"], "audioCodecs": ["wav"]})";
  EXPECT_EQ(decided(song_in("wav", "pcm_s24le"), wav), home::Rendition{});
  EXPECT_EQ(decided(song_in("aiff", "pcm_s16be"), wav).format, RenditionFormat::aac);
}

TEST(SubsonicClientInfo, SurroundSoundNeedsAProfileWithEnoughChannels) {
  const auto song = song_in("flac", "flac", 6);
  const std::string stereo = R"({"containers": [], "audioCodecs": null, "maxAudioChannels": 2})";
  EXPECT_EQ(stream_details(song, decided(song, stereo)).channels, 2U);
  EXPECT_EQ(decided(song, stereo + R"(, {"containers": ["flac"]})"), home::Rendition{});
}

TEST(SubsonicClientInfo, ACodecThatTheAppWantsIsCopiedUnlessItExceedsALimit) {
  const auto song = song_in("mp4", "aac");
  EXPECT_TRUE(decided(song, "").copies_audio);
  const auto limited = decided(song, "", R"(, "maxAudioBitrate": 96000)");
  EXPECT_EQ(stream_details(song, limited).bits_per_second, 96'000U);
}

TEST(SubsonicClientInfo, ATargetWhoseLimitationsCannotBeMetIsPassedOver) {
  const auto* only_96_khz = R"(, "codecProfiles": [{"name": "aac", "limitations": [
      {"name": "audioSamplerate", "comparison": "GreaterThanEqual", "values": ["96000"]}]}])";
  EXPECT_EQ(decided(song_in("flac", "flac"), "", only_96_khz).format, RenditionFormat::opus);
}

TEST(SubsonicClientInfo, ATokenCarriesOnlyTheRenditionsOfSoundAndFilm) {
  const home::Rendition opus{.format = RenditionFormat::opus, .bitrate_max_kbps = 64};
  EXPECT_EQ(read_rendition_token(rendition_token(opus)), opus);
  EXPECT_FALSE(read_rendition_token(rendition_token({RenditionFormat::jpeg})));
  EXPECT_FALSE(read_rendition_token("zz"));
}

}  // namespace
}  // namespace hearth::subsonic
