#pragma once

#include "nodes/common/http/event_loop.hpp"
#include "nodes/drills/stress/report.hpp"
#include "nodes/home/media/media_source.hpp"

#include <cstdint>
#include <functional>
#include <memory>

namespace hearth::stress {

/// Player consumes one stream at a fixed rate, and compares every byte with the file. It records
/// exactly one outcome in the tally: destroying it before the end counts as unfinished.
class Player final : public media::StreamConsumer {
 public:
  /// `done` is called when all bytes have come or the stream has failed. It must not destroy the
  /// player. `loop`, `tally` and `expected` must outlive it.
  Player(http::EventLoop& loop, Tally& tally, BytesView expected, std::uint64_t bytes_per_second,
         std::function<void()> done);
  ~Player() override;

  void play(media::MediaSource& source, const media::Fetch& fetch);
  /// Takes the rest as fast as it comes.
  void hurry() { is_hurried_ = true; }
  [[nodiscard]] bool is_playing() const { return stream_ != nullptr; }
  /// How long the bytes that have come would still play.
  [[nodiscard]] Millis buffered() const;

  void on_header(const home::StreamHeader& /*header*/) override {}
  void on_media(Bytes bytes) override;
  void on_end() override;
  void on_failed(const Error& error) override;

 private:
  void tick();
  void end(std::uint64_t StreamCounts::*outcome, ErrorCode error);

  http::EventLoop& loop_;
  Tally& tally_;
  BytesView expected_;
  std::uint64_t bytes_per_second_;
  std::function<void()> done_;
  std::shared_ptr<media::MediaStream> stream_;
  std::shared_ptr<void> timer_;
  Instant asked_at_;
  Instant first_byte_at_;
  std::uint64_t received_ = 0;
  std::uint64_t taken_ = 0;
  bool is_hurried_ = false;
};

}  // namespace hearth::stress
