// The syntax is that of ISO/IEC 14496-3, 4.4.2 for AAC, and of ATSC A/52, 5.3 and E.2.2 for AC-3
// and E-AC-3. Comments name the fields as these do. No frame has any bits for its spectrum.

#include "nodes/home/transcode/silent_frame.hpp"

#include <algorithm>
#include <array>
#include <boost/crc.hpp>
#include <span>

namespace hearth::transcode {

namespace {

class FrameBits {
 public:
  FrameBits& put(std::size_t value, std::size_t width) {
    for (; width-- > 0; ++count_) {
      bytes_.resize(count_ / 8 + 1);
      bytes_.back() |= static_cast<std::uint8_t>((value >> width & 1U) << (7 - count_ % 8));
    }
    return *this;
  }
  FrameBits& zeros(std::size_t width) { return repeat(width, 0, 1); }
  FrameBits& repeat(std::size_t times, std::size_t value, std::size_t width) {
    while (times-- > 0) {
      put(value, width);
    }
    return *this;
  }
  [[nodiscard]] const Bytes& bytes() const { return bytes_; }

 private:
  Bytes bytes_;
  std::size_t count_ = 0;
};

/// The size of `rates` if it is not among them.
std::size_t code_of_rate(std::span<const std::uint32_t> rates, std::uint32_t rate_hz) {
  return static_cast<std::size_t>(std::ranges::find(rates, rate_hz) - rates.begin());
}

Bytes silent_aac_block(std::uint32_t channels) {
  enum Element : std::uint8_t { single = 0, pair = 1, low_frequency = 3, end = 7 };
  FrameBits bits;
  const auto add = [&bits](Element element, unsigned tag) {
    bits.put(element, 3).put(tag, 4).zeros(element == pair ? 1 : 0);  // common_window
    // For each channel: global_gain, an ics_info without bands, and no pulse, TNS or gain control.
    bits.zeros(std::size_t{element == pair ? 2U : 1U} * (8 + 11 + 3));
  };
  add(channels == 2 ? pair : single, 0);
  if (channels == 6) {
    add(pair, 0);
    add(pair, 1);
    add(low_frequency, 0);
  }
  return bits.put(end, 3).bytes();
}

Bytes silent_aac(const home::SoundTrack& sound, bool has_adts_header) {
  constexpr auto rates =
      std::to_array<std::uint32_t>({96'000, 88'200, 64'000, 48'000, 44'100, 32'000, 24'000, 22'050,
                                    16'000, 12'000, 11'025, 8000});
  constexpr std::uint8_t low_complexity = 2;
  constexpr std::size_t header_bytes = 7;
  const auto rate = code_of_rate(rates, sound.sample_rate_hz);
  if (rate == rates.size() || sound.aac_object_type != low_complexity) {
    return {};
  }
  const auto block = silent_aac_block(sound.channels);
  FrameBits header;
  if (has_adts_header) {
    header.put(0xFFF1, 16).put(low_complexity - 1, 2);  // syncword and protection_absent; profile
    header.put(rate, 4).zeros(1).put(sound.channels, 3).zeros(4);
    header.put(header_bytes + block.size(), 13).put(0x7FF, 11).zeros(2);  // A variable rate.
  }
  auto frame = header.bytes();
  frame.insert(frame.end(), block.begin(), block.end());
  return frame;
}

constexpr std::size_t ac3_sync_word = 0x0B77;
constexpr std::size_t ac3_blocks = 6;
constexpr std::size_t ac3_coarse_exponents = 3;  ///< The strategy D45.
constexpr std::size_t ac3_usual_dialnorm = 31;

struct Ac3Layout {
  std::size_t rate = 0;      ///< fscod
  std::size_t words = 0;     ///< The size of a frame at 64 kbit/s.
  std::size_t mode = 0;      ///< acmod
  std::size_t channels = 0;  ///< Without the low frequencies.
  std::size_t lfe = 0;
};

/// The narrowest bandwidth, and flat exponents at the lowest level that they can begin with.
void put_exponents(const Ac3Layout& layout, FrameBits& bits) {
  constexpr std::size_t lowest = 15;
  constexpr std::size_t unchanged = 62;
  bits.zeros(6 * layout.channels);  // chbwcod
  for (std::size_t channel = 0; channel < layout.channels; ++channel) {
    bits.put(lowest, 4).repeat(6, unchanged, 7).zeros(2);  // exps, gainrng
  }
  bits.repeat(layout.lfe, lowest, 4).repeat(2 * layout.lfe, unchanged, 7);
}

void put_ac3(const Ac3Layout& layout, FrameBits& bits) {
  constexpr std::size_t size_code = 8;
  constexpr std::size_t stream_id = 8;
  const std::size_t stereo = layout.mode == 2 ? 1 : 0;
  bits.zeros(16).put(layout.rate, 2).put(size_code, 6).put(stream_id, 5).zeros(3);  // crc1 to bsmod
  bits.put(layout.mode, 3).zeros(2 * stereo + 4 * layout.lfe);  // dsurmod, or cmixlev and surmixlev
  bits.put(layout.lfe, 1).put(ac3_usual_dialnorm, 5).zeros(8);  // compre to addbsie
  bits.zeros(2 * layout.channels + 1).put(1, 1).zeros(1);  // blksw, dithflag, dynrnge; no coupling
  bits.put(1, stereo).zeros(4 * stereo);                   // rematstr, rematflg
  bits.repeat(layout.channels, ac3_coarse_exponents, 2).put(1, layout.lfe);
  put_exponents(layout, bits);
  bits.put(1, 1).zeros(11).put(1, 1);  // baie, its codes, snroffste
}

void put_eac3(const Ac3Layout& layout, FrameBits& bits) {
  constexpr std::size_t six_blocks = 3;
  constexpr std::size_t stream_id = 16;
  bits.zeros(5).put(layout.words - 1, 11).put(layout.rate, 2).put(six_blocks, 2);
  bits.put(layout.mode, 3).put(layout.lfe, 1).put(stream_id, 5).put(ac3_usual_dialnorm, 5);
  bits.zeros(4).put(1, 1).zeros(5).put(1, 1).zeros(5);  // Up to spxattene: only expstre, dithflage.
  bits.zeros(layout.mode > 1 ? ac3_blocks : 0);         // cplinu, cplstre
  bits.repeat(layout.channels, ac3_coarse_exponents, 2)
      .zeros(2 * layout.channels * (ac3_blocks - 1));
  bits.put(1, layout.lfe).zeros(layout.lfe * (ac3_blocks - 1));  // lfeexpstr
  bits.zeros(5 * layout.channels + 11);  // convexpstr, frmcsnroffst, frmfsnroffst, blkstrtinfoe
  bits.zeros(layout.channels + 2).zeros(layout.mode == 2 ? 4 : 0);  // dithflag to rematflg
  put_exponents(layout, bits);
}

Bytes silent_ac3(const home::SoundTrack& sound) {
  constexpr auto rates = std::to_array<std::uint32_t>({48'000, 44'100, 32'000});
  constexpr auto words = std::to_array<std::size_t>({128, 139, 192});
  constexpr std::size_t used_bytes_max = 128;
  const auto rate = code_of_rate(rates, sound.sample_rate_hz);
  if (rate == rates.size()) {
    return {};
  }
  const auto layout = sound.channels == 6
                          ? Ac3Layout{rate, words.at(rate), 7, 5, 1}
                          : Ac3Layout{rate, words.at(rate), sound.channels, sound.channels, 0};
  FrameBits bits;
  bits.put(ac3_sync_word, 16);
  (sound.codec == "ac3" ? put_ac3 : put_eac3)(layout, bits);
  // All further fields are zero: no bits are allocated, and the later blocks change nothing.
  auto frame = bits.bytes();
  frame.resize(used_bytes_max);
  // With this checksum among the unused bits, zero is the right value of crc1 and crc2.
  boost::crc_optimal<16, 0x8005> crc;
  crc.process_bytes(&frame[2], frame.size() - 2);
  frame.push_back(static_cast<std::uint8_t>(crc.checksum() >> 8U));
  frame.push_back(static_cast<std::uint8_t>(crc.checksum()));
  frame.resize(2 * layout.words);
  return frame;
}

}  // namespace

SilentFrame silent_frame_for(const home::SoundTrack& sound, bool has_adts_header) {
  if (sound.channels != 1 && sound.channels != 2 && sound.channels != 6) {
    return {};
  }
  if (sound.codec == "aac") {
    return {silent_aac(sound, has_adts_header), 1024};
  }
  return sound.codec == "ac3" || sound.codec == "eac3" ? SilentFrame{silent_ac3(sound), 1536}
                                                       : SilentFrame{};
}

}  // namespace hearth::transcode
