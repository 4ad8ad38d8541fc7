#include "nodes/home/scan/decode/audio_frames.hpp"
#include "nodes/home/scan/decode/short_id3.hpp"
#include "nodes/home/scan/native_tags.hpp"
#include "nodes/home/scan/prober.hpp"
#include "nodes/home/scan/source_stream.hpp"

#include <algorithm>
#include <taglib/aifffile.h>
#include <taglib/apefile.h>
#include <taglib/apetag.h>
#include <taglib/asffile.h>
#include <taglib/attachedpictureframe.h>
#include <taglib/flacfile.h>
#include <taglib/id3v1tag.h>
#include <taglib/id3v2framefactory.h>
#include <taglib/id3v2tag.h>
#include <taglib/mp4file.h>
#include <taglib/mpcfile.h>
#include <taglib/mpegfile.h>
#include <taglib/oggflacfile.h>
#include <taglib/opusfile.h>
#include <taglib/speexfile.h>
#include <taglib/tag.h>
#include <taglib/tpropertymap.h>
#include <taglib/trueaudiofile.h>
#include <taglib/vorbisfile.h>
#include <taglib/wavfile.h>
#include <taglib/wavpackfile.h>
#include <taglib/xiphcomment.h>
#include <type_traits>
#include <utility>

namespace hearth::home {

namespace {

template <class File>
File id3_file(TagLib::IOStream& stream, bool reads_properties) {
#if TAGLIB_MAJOR_VERSION >= 2
  return File(&stream, reads_properties);
#else
  return File(&stream, TagLib::ID3v2::FrameFactory::instance(), reads_properties);
#endif
}

/// Pictures of type 3 are front covers, in ID3v2, FLAC, Vorbis and ASF alike.
template <class Pictures, class IsFront>
auto front_of(const Pictures& pictures, const IsFront& is_front) {
  const auto front = std::find_if(pictures.begin(), pictures.end(), is_front);
  return front != pictures.end() ? front : pictures.begin();
}

TagLib::ByteVector art_of(const TagLib::ID3v2::Tag* tag) {
  if (tag == nullptr) {
    return {};
  }
  using Picture = TagLib::ID3v2::AttachedPictureFrame;
  const auto frames = tag->frameList("APIC");
  if (frames.isEmpty()) {
    return {};
  }
  const auto chosen = front_of(frames, [](const TagLib::ID3v2::Frame* frame) {
    const auto* picture = dynamic_cast<const Picture*>(frame);
    return picture != nullptr && picture->type() == Picture::FrontCover;
  });
  const auto* picture = dynamic_cast<const Picture*>(*chosen);
  return picture == nullptr ? TagLib::ByteVector{} : picture->picture();
}

TagLib::ByteVector art_of(const TagLib::List<TagLib::FLAC::Picture*>& pictures) {
  if (pictures.isEmpty()) {
    return {};
  }
  return (*front_of(pictures,
                    [](const TagLib::FLAC::Picture* picture) {
                      return picture->type() == TagLib::FLAC::Picture::FrontCover;
                    }))
      ->data();
}

TagLib::ByteVector art_of(TagLib::Ogg::XiphComment* comment) {
  return comment == nullptr ? TagLib::ByteVector{} : art_of(comment->pictureList());
}

TagLib::ByteVector art_of(const TagLib::MP4::Tag* tag) {
  if (tag == nullptr || !tag->contains("covr")) {
    return {};
  }
  const auto covers = tag->item("covr").toCoverArtList();
  return covers.isEmpty() ? TagLib::ByteVector{} : covers.front().data();
}

TagLib::ByteVector art_of(const TagLib::ASF::Tag* tag) {
  if (tag == nullptr || !tag->contains("WM/Picture")) {
    return {};
  }
  const auto pictures = tag->attribute("WM/Picture");
  const auto chosen = front_of(pictures, [](const TagLib::ASF::Attribute& picture) {
    return picture.toPicture().type() == TagLib::ASF::Picture::FrontCover;
  });
  return pictures.isEmpty() ? TagLib::ByteVector{} : chosen->toPicture().picture();
}

/// An APE item is a file name, a zero and the picture.
TagLib::ByteVector art_of(const TagLib::APE::Tag* tag) {
  if (tag == nullptr || !tag->itemListMap().contains("COVER ART (FRONT)")) {
    return {};
  }
  const auto item = tag->itemListMap()["COVER ART (FRONT)"].binaryData();
  const auto end = item.find('\0');
  return end < 0 ? TagLib::ByteVector{} : item.mid(static_cast<unsigned>(end) + 1);
}

/// The start of an MP4 file's movie box, which describes its first track.
std::string head_of_moov(const ByteSource& file) {
  std::uint64_t box = 0;
  for (auto head = file.read(0, 8); !has_at(head, 4, "moov"); head = file.read(box, 8)) {
    if (number_at(head, 0, 4) < 8) {
      return {};
    }
    box += number_at(head, 0, 4);
  }
  return file.read(box, 2048);
}

/// The channels in the AudioSpecificConfig of an MP4 file, or zero if it is not plain AAC. TagLib
/// reads the sample entry instead, where many muxers always write 2.
std::uint32_t plain_aac_channels(std::string_view moov) {
  auto at = std::min(moov.find("esds"), moov.size());
  // Three nested descriptors, each after some fixed fields, with a length of variable width.
  for (const auto& [fixed_bytes, tag] : {std::pair{8U, 3U}, {3U, 4U}, {13U, 5U}}) {
    at += fixed_bytes;
    if (number_at(moov, at++, 1) != tag) {
      return 0;
    }
    while (number_at(moov, at++, 1) >= 0x80) {
    }
  }
  constexpr std::uint32_t low_complexity = 2;
  const auto config = static_cast<std::uint32_t>(number_at(moov, at, 2));
  const auto channels = config >> 3U & 15U;
  return config >> 11U == low_complexity && channels < 7 ? channels : 0;
}

/// Collects from the tags of one file. The first tag that has a field wins.
class TagReader {
 public:
  TagReader(const ByteSource& file, ArtNeed art_need)
      : file_(file), stream_(file), art_need_(art_need) {
    keep_legacy_id3_text();
  }

  ProbeFindings finish() { return std::move(found_); }

  /// Goes by magic numbers. TagLib's own detection takes some PCM data for MP3 frames.
  void read_by_content() {
    const auto start = skip_id3v2(file_);
    const auto head = file_.read(start, 4096);
    if (head.starts_with("fLaC")) {
      read_flac();
    } else if (head.starts_with("OggS")) {
      read_ogg(head);
    } else if (has_at(head, 4, "ftyp")) {
      read_mp4(head);
    } else if (head.starts_with("RIFF") && has_at(head, 8, "WAVE")) {
      read<TagLib::RIFF::WAV::File>("wav");  // FFmpeg adds the INFO chunk.
    } else if (head.starts_with("FORM")) {
      read<TagLib::RIFF::AIFF::File>("aiff");
    } else if (head.starts_with("\x30\x26\xB2\x75")) {
      read<TagLib::ASF::File>("asf");
    } else if (head.starts_with("MAC ")) {
      read<TagLib::APE::File>("ape", "ape");
      read_id3v2_at(0);
    } else if (head.starts_with("MP+") || head.starts_with("MPCK")) {
      read<TagLib::MPC::File>("mpc", head[2] == '+' ? "musepack7" : "musepack8");
      read_id3v2_at(0);
    } else if (head.starts_with("wvpk")) {
      read<TagLib::WavPack::File>("wv");
    } else if (head.starts_with("TTA1")) {
      read<TagLib::TrueAudio::File>("tta");
    } else if (head.starts_with("DSD ")) {
      read_id3v2_at(number_at(head, 20, 8, false));
    } else {
      read_mpeg(start, std::min(head.size(), head.find_first_not_of('\0')));
    }
  }

  void read_mpeg(std::uint64_t start, std::uint64_t junk_max) {
    found_.answer = probe_audio_frames(file_, start, junk_max);
    if (!found_.answer.readable) {
      return;
    }
    const auto brief = art_need_ == ArtNeed::type ? read_short_id3(file_) : ShortId3{};
    if (!brief.tag.empty()) {
      read_id3v2(brief.tag);
      found_.art_bytes_left_out += brief.left_out_bytes;
    }
    if (brief.tag.empty() || end_of_audio(file_) < file_.size()) {
      SourceStream rest(file_, brief.tag.empty() ? 0 : start);
      auto file = id3_file<TagLib::MPEG::File>(rest, false);
      take_tags(file);
    }
    read_id3v2_at(id3v2_bytes(file_, 0));  // Some taggers put a new tag before the old one.
  }

 private:
  template <class File>
  void read(const char* container, const char* codec = "") {
    File file(&stream_);
    take_file(file, container, codec);
  }

  void read_flac() {
    auto file = id3_file<TagLib::FLAC::File>(stream_, true);
    take_art(art_of(file.pictureList()));
    take_tag(file.xiphComment());
    take_file(file, "flac", "flac");
  }

  void read_ogg(std::string_view head) {
    constexpr std::size_t packet = 28;
    // A second page that also begins a stream may be that of a video.
    const bool alone = (number_at(head, packet + number_at(head, packet - 1, 1) + 5, 1) & 2U) == 0;
    if (has_at(head, packet + 1, "vorbis")) {
      read<TagLib::Ogg::Vorbis::File>("ogg", alone ? "vorbis" : "");
    } else if (has_at(head, packet, "OpusHead")) {
      read<TagLib::Ogg::Opus::File>("ogg", alone ? "opus" : "");
    } else if (has_at(head, packet, "Speex")) {
      read<TagLib::Ogg::Speex::File>("ogg");
    } else if (has_at(head, packet + 1, "FLAC")) {
      read<TagLib::Ogg::FLAC::File>("ogg");
    }
  }

  void read_mp4(std::string_view head) {
    using Properties = TagLib::MP4::Properties;
    TagLib::MP4::File file(&stream_);
    // TagLib does not add up the fragments that an "mvex" box announces.
    const bool is_simple =
        file.audioProperties() != nullptr && head.find("mvex") == std::string_view::npos;
    const auto codec = is_simple ? file.audioProperties()->codec() : Properties::Unknown;
    const auto moov = head_of_moov(file_);
    const auto channels = codec == Properties::AAC ? plain_aac_channels(moov) : 0;
    take_file(file, "mp4", channels > 0 ? "aac" : (codec == Properties::ALAC ? "alac" : ""));
    // A chapter track is announced early. Nero's list may be anywhere, but only in long files.
    found_.may_have_chapters =
        moov.find("chap") != std::string::npos || found_.answer.duration_ms >= 600'000;
    if (channels > 0) {
      found_.answer.details.channels = channels;
      found_.answer.details.bit_depth = 0;
    }
  }

  void read_id3v2_at(std::uint64_t offset) {
    if (const auto bytes = id3v2_bytes(file_, offset)) {
      read_id3v2(file_.read(offset, bytes));
    }
  }

  void read_id3v2(std::string_view tag) {
    const ByteSource bytes(tag);
    SourceStream stream(bytes);
    auto file = id3_file<TagLib::MPEG::File>(stream, false);
    take_tag(file.ID3v2Tag());
  }

  template <class File>
  void take_file(File& file, const char* container, const char* codec) {
    if (!file.isValid()) {
      return;
    }
    take_tags(file);
    const auto* audio = file.audioProperties();
    if (audio == nullptr || audio->lengthInMilliseconds() <= 0) {
      return;
    }
    auto& details = found_.answer.details;
    found_.answer.readable = true;
    found_.answer.duration_ms = static_cast<std::uint64_t>(audio->lengthInMilliseconds());
    details.container = container;
    details.audio_codec = audio->sampleRate() > 0 ? codec : "";
    details.sample_rate_hz = static_cast<std::uint32_t>(audio->sampleRate());
    details.channels = static_cast<std::uint32_t>(audio->channels());
    if constexpr (requires { audio->bitsPerSample(); }) {
      details.bit_depth = static_cast<std::uint32_t>(audio->bitsPerSample());
    }
  }

  template <class File>
  void take_tags(File& file) {
    if constexpr (requires { file.ID3v2Tag(); }) {
      take_tag(file.ID3v2Tag());
    } else if constexpr (!std::is_same_v<decltype(file.tag()), TagLib::Tag*>) {
      take_tag(file.tag());
    }
    if constexpr (requires { file.APETag(); }) {
      take_tag(file.APETag());
    }
    if constexpr (requires { file.ID3v1Tag(); }) {
      take_tag(file.ID3v1Tag());
    }
  }

  template <class Tag>
  void take_tag(Tag* tag) {
    if (tag == nullptr) {
      return;
    }
    if constexpr (requires { read_native_tags(*tag); }) {
      found_.tags.fall_back_on(read_native_tags(*tag));
    } else {
      found_.tags.fall_back_on(read_native_tags(tag->properties()));
    }
    if constexpr (!std::is_same_v<Tag, TagLib::ID3v1::Tag>) {
      take_art(art_of(tag));
    }
  }

  void take_art(const TagLib::ByteVector& art) {
    if (found_.art.empty() && !art.isEmpty()) {
      constexpr unsigned type_bytes = 1024;
      const bool is_cut = art_need_ == ArtNeed::type && art.size() <= art_bytes_max;
      found_.art.assign(art.data(), is_cut ? std::min(art.size(), type_bytes) : art.size());
      found_.art_bytes_left_out += art.size() - found_.art.size();
    }
  }

  const ByteSource& file_;
  SourceStream stream_;
  ArtNeed art_need_;
  ProbeFindings found_;
};

}  // namespace

ProbeFindings probe_tags(const ByteSource& file, ArtNeed art_need) {
  TagReader reader(file, art_need);
  reader.read_by_content();
  return reader.finish();
}

ProbeFindings probe_untidy_mpeg(const ByteSource& file) {
  constexpr std::uint64_t junk_max = 1U << 20U;
  const auto start = skip_id3v2(file);
  TagReader reader(file, ArtNeed::whole);
  reader.read_mpeg(start < file.size() ? start : 0, junk_max);
  return reader.finish();
}

}  // namespace hearth::home
