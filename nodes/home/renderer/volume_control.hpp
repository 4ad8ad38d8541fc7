#pragma once

#include "nodes/home/renderer/control_point.hpp"

#include <optional>
#include <string>

namespace hearth::renderer {

/// The range of a renderer's volume. RenderingControl leaves its maximum to the device.
struct VolumeScale {
  unsigned minimum = 0;
  unsigned maximum = 100;  ///< Greater than `minimum`.

  [[nodiscard]] unsigned percent_of(unsigned level) const;
  /// The level for `percent`. It differs from `present` if the percentages do, so that a small step
  /// has an effect on a coarse scale.
  [[nodiscard]] unsigned level_for(unsigned percent, unsigned present) const;
};

/// VolumeControl reads and sets the volume of a renderer, or of its group, in per cent. Make one
/// call at a time. Errors: those of `ControlPoint::call`.
class VolumeControl {
 public:
  /// `target` must outlive it.
  VolumeControl(ControlPoint& control, const Renderer& target)
      : control_(control), target_(target) {}

  /// Sets the volume if `percent` is given, and gives what the renderer then reports.
  Task<unsigned> change(std::optional<unsigned> percent);

 private:
  [[nodiscard]] Action action_to(const std::string& verb) const;
  Task<unsigned> read_level();

  ControlPoint& control_;
  const Renderer& target_;
  std::optional<VolumeScale> scale_;
};

}  // namespace hearth::renderer
