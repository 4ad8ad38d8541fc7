#pragma once
// How HDR becomes SDR, both in thumbnails and in FFmpeg's filter `tonemap=mobius`.

namespace hearth::home {

/// The light that counts as 1. Films put white paper between 100 and 203 cd/m².
inline constexpr double tone_white_nits = 140;
/// Light up to this is kept, and the rest is compressed so that `tone_peak` becomes 1.
inline constexpr double tone_knee = 0.5;
inline constexpr double tone_peak = 7;

/// Maps the linear light of a pixel's brightest component.
[[nodiscard]] constexpr double tone_mapped(double light) {
  constexpr double square = tone_knee * tone_knee;
  constexpr double a = -square * (tone_peak - 1) / (square - 2 * tone_knee + tone_peak);
  constexpr double b = (square - 2 * tone_knee * tone_peak + tone_peak) / (tone_peak - 1);
  return light <= tone_knee
             ? light
             : (b + tone_knee) * (b + tone_knee) / (b - a) * (light + a) / (light + b);
}

}  // namespace hearth::home
