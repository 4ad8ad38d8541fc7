#pragma once

#include "nodes/drills/stress/load_context.hpp"
#include "nodes/drills/stress/player.hpp"
#include "nodes/home/gateway/session_source.hpp"

#include <memory>
#include <optional>

namespace hearth::stress {

/// LightClient is a gateway without its HTTP server, and the person who uses it. In each round it
/// lists its home's library, searches for a track, plays it and pauses. It has one request under
/// way at a time.
class LightClient {
 public:
  /// Connects after `delay`.
  LightClient(const LoadContext& context, Device device, const NodeId& home, Millis delay);
  /// A request that is still under way counts as timed out.
  ~LightClient();

  /// Starts no further round, and lets the stream under way finish at full speed.
  void wind_down();
  /// Whether a request or a stream is under way.
  [[nodiscard]] bool is_busy() const {
    return asking_ != nullptr || (player_ && player_->is_playing());
  }

 private:
  using Page = Result<home::ItemsPage>;

  void connect();
  void begin_round();
  void search();
  void play(const home::Item& item);
  void rest(Millis at_least);
  void post(client::UiQuestion question);
  /// Times a question that must list `items` items, and calls `next` if it does.
  [[nodiscard]] media::Reply<home::ItemsPage> timed(Operation& operation, std::size_t items,
                                                    std::function<void(const home::Item&)> next);
  [[nodiscard]] const Track& track() const;

  const LoadContext& context_;
  Device device_;
  NodeId home_;
  std::uint64_t rounds_ = 0;
  std::uint64_t plans_ = 0;      ///< For the stream under way.
  Operation* asking_ = nullptr;  ///< The operation of the request under way.
  bool has_session_ = false;
  bool is_winding_down_ = false;
  std::unique_ptr<HostedNode<client::UiQuestion>> node_;
  gateway::LibraryClient library_;
  gateway::SessionSource source_;
  std::optional<Player> player_;
  std::shared_ptr<void> timer_;
};

}  // namespace hearth::stress
