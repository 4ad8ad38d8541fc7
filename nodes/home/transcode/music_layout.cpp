// Sources: the LAME tag's specification (revision 1), RFC 3533 and RFC 7845 for Ogg Opus, and
// RFC 9639 for FLAC.

#include "nodes/home/transcode/music_layout.hpp"

#include "actors/library/names/plain_flac.hpp"
#include "nodes/home/media/byte_writer.hpp"
#include "nodes/home/transcode/music_tags.hpp"

#include <algorithm>
#include <array>
#include <boost/crc.hpp>
#include <limits>
#include <vector>

namespace hearth::transcode {

namespace {

using home::PlainFlac;
using home::RenditionFormat;
using media::ByteWriter;

constexpr std::uint64_t lame_delay_samples = 576;
constexpr std::uint64_t mp3_decoder_delay_samples = 529;
constexpr std::uint64_t opus_delay_samples = 312;
constexpr std::uint64_t opus_packet_samples = 960;
constexpr std::uint64_t opus_page_packets = 50;
constexpr std::uint64_t ogg_header_bytes = 27;
constexpr std::uint64_t ogg_segment_bytes = 255;

std::uint64_t divided_up(std::uint64_t value, std::uint64_t by) {
  return (value + by - 1) / by;
}

template <class Crc>
std::uint64_t checksum_from(const Bytes& bytes, std::size_t start) {
  Crc crc;
  crc.process_bytes(bytes.data() + start, bytes.size() - start);
  return crc.checksum();
}

template <class Table>
std::uint64_t place_in(const Table& table, std::uint32_t value) {
  return static_cast<std::uint64_t>(std::ranges::find(table, value) - table.begin());
}

// ---- MP3 ----

std::uint64_t mp3_frame_samples(const media::Encoding& encoding) {
  return encoding.sample_rate_hz >= 32'000 ? 1152 : 576;
}

/// LAME adds a byte to a frame whenever the frames after the first have fallen behind the rate.
std::uint64_t mp3_bytes(const media::Encoding& encoding, std::uint64_t frames) {
  const auto scaled = mp3_frame_samples(encoding) * 125 * encoding.audio_kbps;
  const auto rate_hz = encoding.sample_rate_hz;
  return frames * (scaled / rate_hz) + divided_up((frames - 1) * (scaled % rate_hz), rate_hz);
}

/// The silent first frame, which tells players the length and the samples to drop at both ends.
Bytes mp3_info_frame(media::Encoding encoding, std::uint64_t frames, std::uint64_t samples) {
  constexpr std::array<std::uint32_t, 9> rates_hz{44'100, 48'000, 32'000, 22'050, 24'000,
                                                  16'000, 11'025, 12'000, 8000};
  constexpr std::array<std::uint32_t, 14> mpeg1_kbps{32,  40,  48,  56,  64,  80,  96,
                                                     112, 128, 160, 192, 224, 256, 320};
  constexpr std::array<std::uint32_t, 14> mpeg2_kbps{8,  16, 24, 32,  40,  48,  56,
                                                     64, 80, 96, 112, 128, 144, 160};
  constexpr std::array<std::uint64_t, 3> version_bits{3, 2, 0};
  const auto rate = place_in(rates_hz, encoding.sample_rate_hz);
  const bool is_mpeg1 = rate < 3;
  const bool is_mono = encoding.channels == 1;
  const auto audio_bytes = mp3_bytes(encoding, frames);
  const auto kbps = std::min(encoding.audio_kbps, 255U);
  encoding.audio_kbps = std::max(encoding.audio_kbps, 64U);  // The tag must fit into the frame.
  const auto frame_bytes = mp3_bytes(encoding, 1);
  const auto file_bytes =
      std::min<std::uint64_t>(frame_bytes + audio_bytes, std::numeric_limits<std::uint32_t>::max());
  const auto bitrate = place_in(is_mpeg1 ? mpeg1_kbps : mpeg2_kbps, encoding.audio_kbps) + 1;

  Bytes frame;
  ByteWriter out(frame);
  out.big(0xFFE3U | version_bits.at(rate / 3) << 3U, 2).big(bitrate << 4U | rate % 3 << 2U, 1);
  out.big(is_mono ? 0xC0 : 0x40, 1).zeros(is_mpeg1 ? (is_mono ? 17 : 32) : (is_mono ? 9 : 17));
  out.text("Info").big(0xF, 4).big(frames, 4).big(file_bytes, 4);
  for (std::uint64_t percent = 0; percent < 100; ++percent) {
    out.big(percent * 256 / 100, 1);
  }
  constexpr std::uint64_t constant_rate = 1;
  const auto padding = frames * mp3_frame_samples(encoding) - lame_delay_samples - samples;
  out.zeros(4).text("LAME3.100").big(constant_rate, 1).zeros(10).big(kbps, 1);
  out.big(lame_delay_samples << 12U | padding, 3).zeros(4).big(file_bytes, 4).zeros(2);
  out.big(checksum_from<boost::crc_16_type>(frame, 0), 2);
  frame.resize(frame_bytes);
  return frame;
}

// ---- Ogg Opus ----

std::uint64_t opus_packet_bytes(const media::Encoding& encoding) {
  return std::uint64_t{encoding.audio_kbps} * 125 * opus_packet_samples / 48'000;
}

struct OggPage {
  std::uint64_t number = 0;
  std::uint64_t granule = 0;
  std::uint64_t packet_bytes = 0;  ///< All its packets have this size.
  bool is_last = false;
};

void append_ogg_page(const OggPage& page, BytesView packets, Bytes& to) {
  constexpr std::uint64_t serial = 1;
  constexpr std::size_t checksum_at = 22;
  const auto count = packets.size() / page.packet_bytes;
  const auto full_segments = page.packet_bytes / ogg_segment_bytes;
  const auto start = to.size();
  ByteWriter out(to);
  out.text("OggS").zeros(1).little(page.number == 0 ? 2 : (page.is_last ? 4 : 0), 1);
  out.little(page.granule, 8).little(serial, 4).little(page.number, 4).zeros(4);
  out.little(count * (full_segments + 1), 1);
  for (std::uint64_t packet = 0; packet < count; ++packet) {
    to.insert(to.end(), full_segments, static_cast<std::uint8_t>(ogg_segment_bytes));
    out.little(page.packet_bytes % ogg_segment_bytes, 1);
  }
  out.bytes(packets);
  const auto checksum = checksum_from<boost::crc_optimal<32, 0x04C11DB7>>(to, start);
  for (std::size_t i = 0; i < 4; ++i) {
    to[start + checksum_at + i] = static_cast<std::uint8_t>(checksum >> (8 * i));
  }
}

// ---- FLAC ----

PlainFlac flac_shape(const media::Encoding& encoding) {
  return {encoding.sample_rate_hz, encoding.channels, encoding.bit_depth};
}

/// `samples` are interleaved and big-endian.
void append_flac_frame(const PlainFlac& shape, std::uint64_t number, BytesView samples, Bytes& to) {
  constexpr std::array<std::uint32_t, 11> rates_hz{88'200, 176'400, 192'000, 8000,   16'000, 22'050,
                                                   24'000, 32'000,  44'100,  48'000, 96'000};
  constexpr std::uint64_t stated_block_size = 0x70;
  constexpr std::uint64_t verbatim = 2;
  const auto start = to.size();
  ByteWriter out(to);
  // The code zero refers to the stream's header.
  const auto rate = (place_in(rates_hz, shape.sample_rate_hz) + 1) % (rates_hz.size() + 1);
  out.big(0xFFF8, 2).big(stated_block_size | rate, 1);
  out.big((shape.channels - 1) << 4U | (shape.bit_depth == 16 ? 4U : 6U) << 1U, 1);
  auto more = static_cast<unsigned>(std::ranges::upper_bound(PlainFlac::number_steps, number) -
                                    PlainFlac::number_steps.begin());
  out.big((more == 0 ? 0 : 0xFF80U >> more) | number >> (6 * more), 1);  // As in UTF-8.
  while (more-- > 0) {
    out.big(0x80U | (number >> (6 * more) & 0x3FU), 1);
  }
  out.big(samples.size() / shape.sample_bytes() - 1, 2);
  out.big(checksum_from<boost::crc_optimal<8, 0x07>>(to, start), 1);
  const std::size_t width = shape.bit_depth / 8;
  for (std::size_t channel = 0; channel < shape.channels; ++channel) {
    out.big(verbatim, 1);
    for (auto at = channel * width; at < samples.size(); at += shape.sample_bytes()) {
      for (const auto byte : samples.subspan(at, width)) {
        to.push_back(byte);
      }
    }
  }
  out.big(checksum_from<boost::crc_optimal<16, 0x8005>>(to, start), 2);
}

}  // namespace

bool MusicLayout::follows_samples(RenditionFormat format, const media::Encoding& encoding) {
  return !encoding.copies_audio && format != RenditionFormat::aac &&
         format != RenditionFormat::lpcm;
}

MusicLayout::MusicLayout(const home::Item& item, const home::Rendition& rendition,
                         std::uint64_t amount)
    : format_(rendition.format),
      encoding_(media::encoding_of(item, rendition)),
      samples_(amount),
      raw_bytes_(amount) {
  if (format_ == RenditionFormat::mp3 || format_ == RenditionFormat::aac) {
    head_ = id3v2_tag(item);
  }
  if (!follows_samples(format_, encoding_)) {
    format_ = RenditionFormat::original;
  } else if (format_ == RenditionFormat::mp3) {
    lay_out_mp3();
  } else if (format_ == RenditionFormat::opus) {
    lay_out_opus(item);
  } else {
    lay_out_flac(item);
  }
}

void MusicLayout::lay_out_mp3() {
  const auto frame_samples = mp3_frame_samples(encoding_);
  const auto frames =
      divided_up(lame_delay_samples + mp3_decoder_delay_samples + samples_, frame_samples);
  padded_samples_ = frames * frame_samples;
  raw_bytes_ = mp3_bytes(encoding_, frames);
  ByteWriter(head_).bytes(mp3_info_frame(encoding_, frames, samples_));
  format_ = RenditionFormat::original;
}

void MusicLayout::lay_out_opus(const home::Item& item) {
  const auto packets = divided_up(opus_delay_samples + samples_, opus_packet_samples);
  padded_samples_ = packets * opus_packet_samples;
  raw_bytes_ = packets * opus_packet_bytes(encoding_);
  block_bytes_ = opus_page_packets * opus_packet_bytes(encoding_);
  Bytes identity;
  ByteWriter out(identity);
  out.text("OpusHead").little(1, 1).little(encoding_.channels, 1).little(opus_delay_samples, 2);
  out.little(encoding_.sample_rate_hz, 4).zeros(3);
  append_ogg_page({0, 0, identity.size()}, identity, head_);
  Bytes tags;
  ByteWriter(tags).text("OpusTags").bytes(vorbis_comment(item, RenditionFormat::opus));
  append_ogg_page({1, 0, tags.size()}, tags, head_);
}

void MusicLayout::lay_out_flac(const home::Item& item) {
  constexpr std::uint64_t comment_type = 4;
  constexpr std::uint64_t last_and_padding_type = 0x81;
  const auto shape = flac_shape(encoding_);
  padded_samples_ = samples_;
  raw_bytes_ = samples_ * shape.sample_bytes();
  block_bytes_ = PlainFlac::block_samples * shape.sample_bytes();
  ByteWriter out(head_);
  out.text("fLaC").big(34, 4).big(PlainFlac::block_samples, 2).big(PlainFlac::block_samples, 2);
  const auto last_frame = divided_up(samples_, PlainFlac::block_samples);
  const auto frame_bytes_max = shape.frame_bytes((last_frame + 1) * PlainFlac::block_samples) -
                               shape.frame_bytes(last_frame * PlainFlac::block_samples);
  out.zeros(3).big(frame_bytes_max, 3);
  out.big(std::uint64_t{shape.sample_rate_hz} << 44U | std::uint64_t{shape.channels - 1} << 41U |
              std::uint64_t{shape.bit_depth - 1} << 36U | (samples_ >> 36U == 0 ? samples_ : 0),
          8);
  const auto comment = vorbis_comment(item, RenditionFormat::flac);
  out.zeros(16).big(comment_type, 1).big(comment.size(), 3).bytes(comment);
  const auto padding = PlainFlac::head_bytes - head_.size() - 4;
  out.big(last_and_padding_type, 1).big(padding, 3).zeros(padding);
}

std::uint64_t MusicLayout::packed_bytes(std::uint64_t raw) const {
  if (format_ == RenditionFormat::flac) {
    const auto shape = flac_shape(encoding_);
    return shape.frame_bytes(raw / shape.sample_bytes());
  }
  if (format_ == RenditionFormat::opus) {
    const auto packet_bytes = opus_packet_bytes(encoding_);
    return raw + raw / packet_bytes * (packet_bytes / ogg_segment_bytes + 1) +
           divided_up(raw, block_bytes_) * ogg_header_bytes;
  }
  return raw;
}

std::uint64_t MusicLayout::size() const {
  return raw_bytes_ == home::size_unknown ? raw_bytes_ : head_.size() + packed_bytes(raw_bytes_);
}

std::uint64_t MusicLayout::offset_of(std::uint64_t block) const {
  return head_.size() + packed_bytes(block * block_bytes_);
}

std::uint64_t MusicLayout::block_at(std::uint64_t offset) const {
  offset = std::max<std::uint64_t>(offset, head_.size());
  auto block = (offset - head_.size()) / packed_bytes(block_bytes_);
  while (offset_of(block) > offset) {  // Later FLAC frames are a few bytes larger.
    --block;
  }
  return block;
}

void MusicLayout::pack(std::uint64_t block, BytesView raw, Bytes& to) const {
  if (format_ == RenditionFormat::flac) {
    append_flac_frame(flac_shape(encoding_), block, raw, to);
  } else if (format_ == RenditionFormat::opus) {
    const bool is_last = (block + 1) * block_bytes_ >= raw_bytes_;
    const auto granule = is_last ? opus_delay_samples + samples_
                                 : (block + 1) * opus_page_packets * opus_packet_samples;
    append_ogg_page({block + 2, granule, opus_packet_bytes(encoding_), is_last}, raw, to);
  } else {
    ByteWriter(to).bytes(raw);
  }
}

}  // namespace hearth::transcode
