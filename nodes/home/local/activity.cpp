#include "nodes/home/local/activity.hpp"

#include <algorithm>
#include <chrono>

namespace hearth::home {

namespace {

/// A player fetches a whole song at once, but keeps only a minute or two of a film ahead.
constexpr Millis song_linger_max = std::chrono::minutes(10);
constexpr Millis film_linger_max = std::chrono::minutes(2);
/// Long enough for a host that hears of a play to ask who it is.
constexpr Millis play_linger_min{5000};

}  // namespace

void Activity::note(const StreamSource& source, const std::shared_ptr<const void>& content) {
  using Kind = StreamViewer::Kind;
  const auto& item = source.item;
  const std::lock_guard lock(mutex_);
  auto& entry = entries_[{source.viewer, source.asker}];
  entry.play = {source.viewer};
  if (source.viewer.kind == Kind::owner || (source.viewer.kind == Kind::local && !serves_dlna_)) {
    entry.play = {source.viewer, item.id, item.title};
  }
  entry.linger = std::clamp(Millis(static_cast<Millis::rep>(item.duration_ms)), play_linger_min,
                            item.kind == ItemKind::audio ? song_linger_max : film_linger_max);
  entry.streams.push_back(content);
  entry.ends_at.reset();
}

void Activity::review(Instant now, bool serves_dlna) {
  const std::lock_guard lock(mutex_);
  serves_dlna_ = serves_dlna;
  for (auto& [who, entry] : entries_) {
    std::erase_if(entry.streams, [](const auto& stream) { return stream.expired(); });
    if (entry.streams.empty() && !entry.ends_at) {
      entry.ends_at = now + entry.linger;
    }
  }
  std::erase_if(entries_, [now](const auto& each) {
    return each.second.ends_at.value_or(Instant::max()) <= now;
  });
}

std::vector<Activity::Play> Activity::plays() const {
  const std::lock_guard lock(mutex_);
  std::vector<Play> plays;
  plays.reserve(entries_.size());
  for (const auto& [who, entry] : entries_) {
    plays.push_back(entry.play);
  }
  return plays;
}

}  // namespace hearth::home
