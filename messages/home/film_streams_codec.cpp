#include "messages/home/film_streams_codec.hpp"

namespace hearth::home {

namespace {

bool has_film_streams(const ItemDetails& details) {
  return !details.sounds.empty() || !details.picture_subtitles.empty() ||
         details.picture != PictureTraits{};
}

}  // namespace

void write_film_streams(wire::ItemDetails::Builder to, const ItemDetails& from) {
  if (!has_film_streams(from)) {
    return;
  }
  auto streams = to.initStreams();
  write_list(streams.initSounds(count_of(from.sounds)), from.sounds);
  write_list(streams.initPictureSubtitles(count_of(from.picture_subtitles)),
             from.picture_subtitles);
  const auto& picture = from.picture;
  streams.setProfile(text_of(picture.profile));
  streams.setTag(text_of(picture.tag));
  streams.setFrameRateMhz(picture.frame_rate_mhz);
  streams.setPixelWidth(picture.pixel_width);
  streams.setPixelHeight(picture.pixel_height);
  streams.setKeyFrameGapMs(picture.key_frame_gap_ms);
  streams.setPeakKbps(picture.peak_kbps);
  streams.setTransfer(static_cast<std::uint8_t>(picture.transfer));
  streams.setOrientation(picture.orientation);
  streams.setIsInterlaced(picture.is_interlaced);
  streams.setNeedsDolbyVision(picture.needs_dolby_vision);
  streams.setEndsEarly(picture.ends_early);
  streams.setHasClosedGops(picture.has_closed_gops);
  streams.setKeyFrameSearchMs(picture.key_frame_search_ms);
  streams.setOwnMeanKbps(picture.own_mean_kbps);
  streams.setOwnPeakKbps(picture.own_peak_kbps);
  streams.setIsUndecodable(picture.is_undecodable);
  streams.setStatesOnlyTransfer(picture.states_only_transfer);
  if (!picture.codec_string.empty()) {
    streams.setCodecString(text_of(picture.codec_string));
  }
  if (!picture.parts.empty()) {
    write_list(streams.initParts(count_of(picture.parts)), picture.parts);
  }
}

void read_film_streams(wire::ItemDetails::Reader from, FieldReader& in, ItemDetails& to) {
  if (!from.hasStreams()) {
    return;
  }
  const auto streams = from.getStreams();
  to.sounds = in.list<SoundTrack>(streams.getSounds(), sounds_max, "sounds");
  to.picture_subtitles =
      in.list<Subtitle>(streams.getPictureSubtitles(), picture_subtitles_max, "picture_subtitles");
  const auto transfer = static_cast<Transfer>(streams.getTransfer());
  to.picture = {
      .profile = in.text(streams.getProfile(), limits::name_bytes_max, "profile"),
      .tag = in.text(streams.getTag(), limits::name_bytes_max, "tag"),
      .frame_rate_mhz = streams.getFrameRateMhz(),
      .pixel_width = streams.getPixelWidth(),
      .pixel_height = streams.getPixelHeight(),
      .key_frame_gap_ms = streams.getKeyFrameGapMs(),
      .peak_kbps = streams.getPeakKbps(),
      .transfer = transfer <= Transfer::hlg ? transfer : Transfer::sdr,
      .orientation = streams.getOrientation(),
      .is_interlaced = streams.getIsInterlaced(),
      .needs_dolby_vision = streams.getNeedsDolbyVision(),
      .ends_early = streams.getEndsEarly(),
      .has_closed_gops = streams.getHasClosedGops(),
      .key_frame_search_ms = streams.getKeyFrameSearchMs(),
      .own_mean_kbps = streams.getOwnMeanKbps(),
      .own_peak_kbps = streams.getOwnPeakKbps(),
      .codec_string = in.text(streams.getCodecString(), limits::name_bytes_max, "codec_string"),
      .parts = in.list<RecordingPart>(streams.getParts(), recording_parts_max, "parts"),
      .is_undecodable = streams.getIsUndecodable(),
      .states_only_transfer = streams.getStatesOnlyTransfer(),
  };
}

std::size_t film_streams_bytes_max(const ItemDetails& details) {
  // The fields of one struct, its far pointers, and the padding of its texts.
  constexpr std::size_t struct_bytes_max = 160;
  if (!has_film_streams(details)) {
    return 0;
  }
  const auto& picture = details.picture;
  auto bytes = 2 * struct_bytes_max + picture.profile.size() + picture.tag.size() +
               picture.codec_string.size() + picture.parts.size() * sizeof(RecordingPart);
  for (const auto& sound : details.sounds) {
    bytes += struct_bytes_max + sound.language.size() + sound.title.size() + sound.codec.size();
  }
  for (const auto& subtitle : details.picture_subtitles) {
    bytes += struct_bytes_max + subtitle.language.size() + subtitle.title.size();
  }
  return bytes;
}

}  // namespace hearth::home
