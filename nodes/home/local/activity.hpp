#pragma once

#include "actors/library/entries/stream_source.hpp"
#include "messages/base/types.hpp"

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

namespace hearth::home {

/// Activity knows who is playing, from the songs and films that are streamed. It keeps that only in
/// memory, and keeps the item only of the owner. Any thread may call it.
class Activity final {
 public:
  struct Play {
    StreamViewer viewer;
    ItemId item = {};  ///< Zero unless the owner plays.
    std::string title = {};
    friend bool operator==(const Play&, const Play&) = default;
  };

  /// The stream lasts as long as `content`. It replaces what the same viewer played before, unless
  /// it is a song and that viewer's player is known to be at another.
  void note(const StreamSource& source, const std::shared_ptr<const void>& content);
  /// A player of `account` has saved its queue at `song`. Players fetch songs ahead, so only this
  /// tells which of them plays.
  void note_queue(const AccountId& account, const ItemId& song);
  /// Ends the plays that are over. Call it about every second. While `serves_dlna`, a stream
  /// without a credential may be anybody's.
  void review(Instant now, bool serves_dlna);
  [[nodiscard]] std::vector<Play> plays() const;

 private:
  struct Fetched {
    Play play;
    ItemId item = {};
    std::uint64_t number = 0;  ///< It rises with each stream.
    Millis linger{0};          ///< How long the player may go on without a stream.
  };
  struct Entry {
    Fetched current;
    std::deque<Fetched> songs;  ///< Those that were streamed last.
    bool has_news = false;      ///< Its queue was saved at `current` since the last review.
    std::optional<Instant> known_until;  ///< So long, `current` is taken from its queue.
    std::vector<std::weak_ptr<const void>> streams;
    std::optional<Instant> ends_at;  ///< Set when its last stream has closed.
  };

  mutable std::mutex mutex_;
  /// Also by `StreamSource::asker`, because friends have no names here.
  std::map<std::pair<StreamViewer, std::uint64_t>, Entry> entries_;
  std::uint64_t streams_noted_ = 0;
  bool serves_dlna_ = true;
};

}  // namespace hearth::home
