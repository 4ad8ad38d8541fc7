#include "actors/fleet/member_timing.hpp"

#include <algorithm>

namespace hearth::fleet {

bool RejoinTimer::is_due(bool has_place, Instant now) {
  if (has_place) {
    *this = {};
    return false;
  }
  if (!due_) {
    due_ = now + pause_;
  }
  if (now < *due_) {
    return false;
  }
  pause_ = std::min(2 * pause_, pause_max);
  due_ = now + pause_;
  return true;
}

}  // namespace hearth::fleet
