#pragma once

#include "messages/base/types.hpp"
#include "messages/home/film_streams.hpp"

#include <array>
#include <cstdint>
#include <span>

namespace hearth::home {

enum class Primaries : std::uint8_t { bt709, display_p3, bt2020 };

/// ToneMap turns pixels that are HDR, or have wide primaries, into SDR with those of BT.709.
class ToneMap {
 public:
  ToneMap(Transfer transfer, Primaries primaries);

  /// Appends 8 bits for each of the 16 in `deep`. There are 3 `bands` for RGB, or 4 for RGBA.
  void append(std::span<const std::uint16_t> deep, std::size_t bands, Bytes& pixels) const;

 private:
  static constexpr std::size_t steps = 4096;

  bool is_hdr_;
  std::array<float, 9> matrix_;
  std::array<float, steps> light_of_{};
  /// By the square root of the light, because dark tones need finer steps.
  std::array<std::uint8_t, steps> signal_of_{};
};

}  // namespace hearth::home
