// Any bytes as the input of the parsers that the prober does not take from a library.

#include "actors/library/entries/artwork.hpp"
#include "actors/library/names/capture_dates.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/video_roles.hpp"
#include "messages/base/check.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/scan/decode/audio_frames.hpp"
#include "nodes/home/scan/decode/camera_clocks.hpp"
#include "nodes/home/scan/decode/capture_time.hpp"
#include "nodes/home/scan/decode/closed_captions.hpp"
#include "nodes/home/scan/decode/description_text.hpp"
#include "nodes/home/scan/decode/heif_file.hpp"
#include "nodes/home/scan/decode/jxl_file.hpp"
#include "nodes/home/scan/decode/motion_photo.hpp"
#include "nodes/home/scan/decode/photo_metadata.hpp"
#include "nodes/home/scan/decode/picture_hash.hpp"
#include "nodes/home/scan/decode/subtitle_cues.hpp"

#include <cstddef>
#include <cstdint>

namespace fuzz_media_parsers {

namespace {

void check_device_formats(std::string_view text) {
  namespace home = hearth::home;
  const home::ByteSource file(text);
  const home::HeifFile heif(file);
  if (const auto layout = heif.primary() ? heif.layout_of(*heif.primary()) : std::nullopt) {
    HEARTH_CHECK(!layout->tiles.empty() && layout->tiles.size() % layout->columns == 0);
    HEARTH_CHECK(layout->orientation >= 1 && layout->orientation <= 8);
    HEARTH_CHECK(heif.header().value_or(home::PictureHeader{}).size.pixels() != 0);
  }
  HEARTH_CHECK(home::picture_hash(file, "heic", 1) != 0);
  HEARTH_CHECK(home::jxl_metadata(file).xmp.size() <= home::box_bytes_max);
  HEARTH_CHECK(text.contains(home::jxl_codestream_head(file)));
  HEARTH_CHECK(home::caption_data_in(text).size() % 3 == 0);
  for (const auto read : {home::avchd_time, home::dv_time, home::gopro_gps_time}) {
    HEARTH_CHECK(read(text).size() <= 16);
  }
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  namespace home = hearth::home;
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  const home::ByteSource file(text);
  HEARTH_CHECK(hearth::is_utf8(hearth::display_name(text)));

  auto answer = home::probe_audio_frames(file, home::skip_id3v2(file), size);
  HEARTH_CHECK(!answer.readable || answer.duration_ms > 0);
  home::offer_capture_time(text, answer);
  const auto orientation = home::read_photo_metadata(file, text, answer);
  HEARTH_CHECK(orientation >= 1 && orientation <= 8 && hearth::is_utf8(answer.keywords));
  const auto motion = home::find_appended_video(file, text);
  HEARTH_CHECK(text.substr(motion.offset, motion.bytes.size()) == motion.bytes);
  for (const auto* format : {"jpg", "png", "webp"}) {
    HEARTH_CHECK((home::picture_hash(file, format, 1) == 0) ==
                 (home::picture_hash(file, format, 6) == 0));
  }
  check_device_formats(text);

  for (const auto* extension : {"nfo", "json", "xmp", "idx"}) {
    const auto sent = home::encode_probe_answer(home::parse_description(extension, text));
    HEARTH_CHECK(static_cast<bool>(home::decode_probe_answer(sent)));
  }
  for (const auto& chapter : home::parse_media_markers(text)) {
    HEARTH_CHECK(chapter.start_ms < UINT64_MAX / 2);
  }
  // Any path gives a role and valid texts.
  const auto path = text.substr(0, 400);
  home::Item video;
  const auto series = home::identify_video({"/media", path, size % 2 == 0}, video);
  HEARTH_CHECK(video.details.film.role != home::VideoRole::none && hearth::is_utf8(video.title) &&
               hearth::is_utf8(series.title) && hearth::is_utf8(video.details.film.series));
  const auto name = hearth::display_name(path);
  const auto taken = home::best_capture_time({.name = name, .folder = name});
  HEARTH_CHECK(!taken || taken->at_s > -2'300'000'000);
  HEARTH_CHECK(home::artwork_name(path) <= home::ArtworkName::certain);

  // No text can start a second cue.
  const auto cues = home::write_cues({{0, 1, std::string(text)}}, home::CueFormat::webvtt);
  HEARTH_CHECK(cues.find("-->") == cues.rfind("-->"));
  const auto signs = home::write_cues({{0, 1, std::string(text)}}, home::CueFormat::webvtt, text);
  HEARTH_CHECK(signs.find("-->") == signs.rfind("-->"));
  return 0;
}

}  // namespace fuzz_media_parsers
