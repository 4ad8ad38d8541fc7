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

constexpr double display_gamma = 2.4;

/// From each of `Primaries` to those of BT.709, row by row. The last is that of ITU-R BT.2407.
constexpr std::array<std::array<float, 9>, 3> matrices_to_bt709{{
    {1, 0, 0, 0, 1, 0, 0, 0, 1},
    {1.2249F, -0.2249F, 0, -0.0421F, 1.0421F, 0, -0.0196F, -0.0786F, 1.0983F},
    {1.6605F, -0.5876F, -0.0728F, -0.1246F, 1.1329F, -0.0083F, -0.0182F, -0.1006F, 1.1187F},
}};

}  // namespace

ToneMap::ToneMap(Transfer transfer, Primaries primaries)
    : is_hdr_(transfer != Transfer::sdr),
      matrix_(matrices_to_bt709.at(static_cast<std::size_t>(primaries))) {
  for (std::size_t step = 0; step < steps; ++step) {
    const auto value = static_cast<double>(step) / (steps - 1);
    light_of_.at(step) = static_cast<float>(is_hdr_ ? nits_of(value, transfer) / tone_white_nits
                                                    : std::pow(value, display_gamma));
    signal_of_.at(step) =
        static_cast<std::uint8_t>(std::lround(255 * std::pow(value, 2 / display_gamma)));
  }
}

void ToneMap::append(std::span<const std::uint16_t> deep, std::size_t bands, Bytes& pixels) const {
  constexpr auto values_per_step = 65'536 / steps;
  for (; deep.size() >= bands; deep = deep.subspan(bands)) {
    const auto red = light_of_.at(deep[0] / values_per_step);
    const auto green = light_of_.at(deep[1] / values_per_step);
    const auto blue = light_of_.at(deep[2] / values_per_step);
    const std::array colour{matrix_[0] * red + matrix_[1] * green + matrix_[2] * blue,
                            matrix_[3] * red + matrix_[4] * green + matrix_[5] * blue,
                            matrix_[6] * red + matrix_[7] * green + matrix_[8] * blue};
    const double brightest = std::max(std::ranges::max(colour), 1e-6F);
    const auto gain = is_hdr_ ? static_cast<float>(tone_mapped(brightest) / brightest) : 1.0F;
    for (const auto component : colour) {
      const auto root = std::sqrt(std::clamp(component * gain, 0.0F, 1.0F));
      pixels.push_back(signal_of_.at(static_cast<std::size_t>(root * (steps - 1))));
    }
    if (bands == 4) {
      pixels.push_back(static_cast<std::uint8_t>(deep[3] >> 8U));
    }
  }
}

}  // namespace hearth::home
