#include "nodes/home/media/progress_rule.hpp"

#include <algorithm>
#include <chrono>

namespace hearth::media {

ProgressRule progress_rule(const home::Item& item) {
  using namespace std::chrono_literals;
  const Millis duration(item.duration_ms);
  const auto if_known = [duration](Millis position) {
    return duration > 0ms ? std::optional(position) : std::nullopt;
  };
  if (item.kind == home::ItemKind::audio) {
    // Audiobooks and podcasts are continued, and songs are counted as scrobblers count them.
    if (item.details.is_audiobook || duration > 20min) {
      return {1s, if_known(duration)};
    }
    return {std::nullopt, std::min<Millis>(if_known(duration / 2).value_or(4min), 4min)};
  }
  const auto role = item.details.film.role;
  const bool is_short_clip =
      (role == home::VideoRole::clip || role == home::VideoRole::motion) && duration <= 5min;
  if (item.kind != home::ItemKind::video || is_short_clip) {
    return {};
  }
  // Before the first bound a film was only sampled, and the last 8 % are taken for its credits.
  return {std::clamp<Millis>(duration / 20, 5s, 1min), if_known(duration * 92 / 100)};
}

Millis start_of(const home::Item& item) {
  return progress_rule(item).resume_from ? Millis(item.context.marks.position_ms) : Millis{};
}

}  // namespace hearth::media
