#pragma once
// Somebody who fills a start buffer, and then plays one item to its end, at its bit rate: the
// consumer of the product's `client::StreamFetcher`, which tells the observer what it notices.

#include "actors/client/stream_fetcher.hpp"
#include "sim/world/observer.hpp"

#include <functional>
#include <memory>
#include <optional>

namespace hearth::sim {

class Player final : public client::StreamConsumer {
 public:
  /// `rate` in bytes a second.
  Player(const std::shared_ptr<client::HomePaths>& paths, Observer& observer, PlaybackStart start,
         double rate, std::function<void()> ended);
  ~Player() override;

  [[nodiscard]] const PlaybackStart& start() const { return start_; }

 private:
  void on_header(const home::StreamHeader& header) override;
  void on_media(Bytes bytes) override;
  void on_end() override;
  void on_failed(const Error& error) override;
  void on_interrupted(const Error& error) override;
  void tell_break(const Error& error);
  void start_playing();
  void play_later();
  void play();
  void end();

  client::FetchPort& port_;
  Observer& observer_;
  PlaybackStart start_;
  double rate_;
  std::function<void()> ended_;
  std::shared_ptr<client::StreamFetcher> fetcher_;
  client::FetchPort::Handle next_step_;  ///< Null until it plays.
  std::optional<home::StreamHeader> header_;
  std::uint64_t offset_;  ///< Reached.
  std::uint64_t untaken_ = 0;
  Error rests_after_;  ///< The observer hears of this break when the rest is over.
  Instant asked_at_;
  Instant heard_at_;
  bool broken_ = false;
};

}  // namespace hearth::sim
