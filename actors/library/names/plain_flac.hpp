#pragma once

#include "messages/home/item_details.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>

namespace hearth::home {

/// PlainFlac is the format of an uncompressed FLAC stream, with verbatim subframes (RFC 9639). Its
/// size and the offset of every sample are known before anything is decoded.
struct PlainFlac {
  static constexpr std::uint64_t head_bytes = 8192;  ///< The header's size, with its padding.
  static constexpr std::uint64_t block_samples = 4096;
  /// A FLAC frame header's variable-length frame number grows by one byte at each of these values.
  static constexpr std::array<std::uint64_t, 5> number_steps{0x80, 0x800, 0x10000, 0x200000,
                                                             0x4000000};

  std::uint32_t sample_rate_hz = 0;
  std::uint32_t channels = 0;
  std::uint32_t bit_depth = 0;

  /// The format closest to `sound` that players reliably support: at most 192 kHz and 24 bits.
  [[nodiscard]] static PlainFlac of(const ItemDetails& sound) {
    auto rate_hz = sound.sample_rate_hz == 0 ? 44'100 : sound.sample_rate_hz;
    while (rate_hz > 192'000) {
      rate_hz /= 2;
    }
    const bool is_deep = sound.bit_depth > 16 || sound.audio_codec.starts_with("dsd");
    return {rate_hz, sound.channels == 0 || sound.channels > 8 ? 2 : sound.channels,
            is_deep ? 24U : 16U};
  }

  /// The bytes that one sample takes across all channels.
  [[nodiscard]] std::uint64_t sample_bytes() const {
    return std::uint64_t{channels} * bit_depth / 8;
  }

  /// The encoded size of the stream's first `samples` samples, with frame headers and footers.
  [[nodiscard]] std::uint64_t frame_bytes(std::uint64_t samples) const {
    constexpr std::uint64_t header_and_footer_bytes = 10;
    const auto frames = (samples + block_samples - 1) / block_samples;
    auto bytes = samples * sample_bytes() + frames * (header_and_footer_bytes + channels);
    for (const auto step : number_steps) {
      bytes += frames - std::min(frames, step);
    }
    return bytes;
  }
};

/// Whether FFmpeg seeks in this format with sample accuracy.
[[nodiscard]] inline bool seeks_exactly(const ItemDetails& sound) {
  constexpr auto containers = std::to_array<std::string_view>({"flac", "ape", "wv", "tta"});
  return std::ranges::find(containers, sound.container) != containers.end() ||
         (sound.container == "wav" && sound.audio_codec.starts_with("pcm_"));
}

}  // namespace hearth::home
