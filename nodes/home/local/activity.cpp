#include "nodes/home/local/activity.hpp"

#include "actors/library/entries/catalogue_store.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace hearth::home {

namespace {

/// A player fetches a whole song at once, but keeps only a minute or two of a film ahead.
constexpr Millis song_linger_max = std::chrono::minutes(10);
constexpr Millis film_linger_max = std::chrono::minutes(2);
/// Long enough for a host that hears of a play to ask who it is.
constexpr Millis play_linger_min{5000};
/// The app fetches at most 50 songs ahead.
constexpr std::size_t fetched_songs_max = 64;
/// The app saves its queue at least once a minute while it plays.
constexpr Millis queue_news_max = std::chrono::seconds(90);

}  // namespace

void Activity::note(const StreamSource& source, const std::shared_ptr<const void>& content) {
  using Kind = StreamViewer::Kind;
  const auto& item = source.item;
  const std::lock_guard lock(mutex_);
  auto& entry = entries_[{source.viewer, source.asker}];
  Fetched fetched{{source.viewer}, item.id, ++streams_noted_};
  if (source.viewer.kind == Kind::owner || (source.viewer.kind == Kind::local && !serves_dlna_)) {
    fetched.play = {source.viewer, item.id, item.title};
  }
  fetched.linger = std::clamp(Millis(static_cast<Millis::rep>(item.duration_ms)), play_linger_min,
                              item.kind == ItemKind::audio ? song_linger_max : film_linger_max);
  if (item.kind == ItemKind::audio) {
    std::erase_if(entry.songs, [&item](const Fetched& each) { return each.item == item.id; });
    entry.songs.push_front(fetched);
    entry.songs.resize(std::min(entry.songs.size(), fetched_songs_max));
  } else {
    entry.has_news = false;
    entry.known_until.reset();
  }
  if (!entry.has_news && !entry.known_until) {
    entry.current = std::move(fetched);
  }
  entry.streams.push_back(content);
  entry.ends_at.reset();
}

void Activity::note_queue(const AccountId& account, const ItemId& song) {
  const std::lock_guard lock(mutex_);
  // A person's devices share one queue. The device that has fetched the song last is playing it.
  Entry* player = nullptr;
  const Fetched* latest = nullptr;
  for (auto& [who, entry] : entries_) {
    if (who.second != id_hash(account.view())) {
      continue;
    }
    entry.has_news = false;
    entry.known_until.reset();
    const auto found = std::ranges::find(entry.songs, song, &Fetched::item);
    if (found != entry.songs.end() && (latest == nullptr || found->number > latest->number)) {
      player = &entry;
      latest = &*found;
    }
  }
  if (player != nullptr) {
    player->current = *latest;
    player->has_news = true;
    player->ends_at.reset();
  }
}

void Activity::review(Instant now, bool serves_dlna) {
  const std::lock_guard lock(mutex_);
  serves_dlna_ = serves_dlna;
  for (auto& [who, entry] : entries_) {
    std::erase_if(entry.streams, [](const auto& stream) { return stream.expired(); });
    if (entry.streams.empty() && !entry.ends_at) {
      entry.ends_at = now + entry.current.linger;
    }
    if (std::exchange(entry.has_news, false)) {
      entry.known_until = now + queue_news_max;
    } else if (entry.known_until && *entry.known_until <= now) {
      entry.known_until.reset();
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
    plays.push_back(entry.current.play);
  }
  return plays;
}

}  // namespace hearth::home
