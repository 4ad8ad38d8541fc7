#include "nodes/home/scan/decode/tone_map.hpp"

#include "nodes/home/scan/decode/tone_curve.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <cstdint>

namespace hearth::home {

namespace {

/// The light in cd/m² of a signal from 0 to 1, by ITU-R BT.2100. HLG assumes a display of 1,000.
double nits_of(double signal, Transfer transfer) {
  if (transfer == Transfer::pq) {
    const auto power = std::pow(signal, 1 / 78.84375);
    return 10'000 * std::pow(std::max(power - 0.8359375, 0.0) / (18.8515625 - 18.6875 * power),
                             1 / 0.1593017578125);
  }
  const auto scene = signal <= 0.5
                         ? signal * signal / 3
                         : (std::exp((signal - 0.55991073) / 0.17883277) + 0.28466892) / 12;
  return 1000 * std::pow(scene, 1.2);
}

}  // namespace

void append_tone_mapped(BytesView deep, Transfer transfer, Bytes& pixels) {
  constexpr std::size_t pixel_bytes = 8;
  constexpr double display_gamma = 2.4;
  for (; deep.size() >= pixel_bytes; deep = deep.subspan(pixel_bytes)) {
    const auto light = [deep, transfer](std::size_t at) {
      return nits_of((deep[at] + 256 * deep[at + 1]) / 65'535.0, transfer) / tone_white_nits;
    };
    const auto red = light(0);
    const auto green = light(2);
    const auto blue = light(4);
    // The matrix of ITU-R BT.2407.
    const std::array colour{1.6605 * red - 0.5876 * green - 0.0728 * blue,
                            -0.1246 * red + 1.1329 * green - 0.0083 * blue,
                            -0.0182 * red - 0.1006 * green + 1.1187 * blue};
    const auto brightest = std::max(std::ranges::max(colour), 1e-6);
    const auto gain = tone_mapped(brightest) / brightest;
    for (const auto component : colour) {
      const auto signal = std::pow(std::clamp(component * gain, 0.0, 1.0), 1 / display_gamma);
      pixels.push_back(static_cast<std::uint8_t>(std::lround(255 * signal)));
    }
    pixels.push_back(deep[pixel_bytes - 1]);
  }
}

}  // namespace hearth::home
