#pragma once

#include "actors/client/fetch_port.hpp"
#include "actors/client/path_choice.hpp"

#include <array>
#include <atomic>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <vector>

namespace hearth::client {

/// PathCounts counts a client's stream connections and media bytes, indexed by `home::PathKind`.
/// Any thread may read the counters.
struct PathCounts {
  static constexpr std::size_t kinds = 4;
  std::array<std::atomic<std::uint64_t>, kinds> streams{};
  std::array<std::atomic<std::uint64_t>, kinds> bytes{};
};

/// HomePaths routes one home's streams directly or by relay, and measures their throughput. It runs
/// the requests, probes and timers for `PathChoice`, which decides. Use it on its port's thread.
class HomePaths final : public std::enable_shared_from_this<HomePaths> {
 public:
  struct Context {
    std::shared_ptr<FetchPort> port;
    bool is_allowed = false;  ///< If false, all streams are relayed.
    std::shared_ptr<PathCounts> counts = std::make_shared<PathCounts>();
  };
  using OnView = std::function<void(const Result<PathView>&)>;

  HomePaths(Context context, const NodeId& home);

  void used();
  void route(StreamPlan& plan);
  /// Adds media to the throughput. `gap` is the time since the stream's last media or its routing.
  void received(const StreamRoute& route, std::uint64_t bytes, Instant::duration gap);
  void broke(const StreamRoute& route, const StreamBroken& broken);
  void was_slow(const StreamRoute& route, std::uint64_t bytes_per_s);
  /// Measures the path to the home again, and calls `reply` with the result, perhaps at once.
  void show(OnView reply);

  [[nodiscard]] FetchPort& port() const { return *context_.port; }
  [[nodiscard]] const NodeId& home_id() const { return home_; }
  [[nodiscard]] const PathChoice& choice() const { return choice_; }
  /// Whether the home has never listed its addresses, and no caller awaits a path measurement.
  [[nodiscard]] bool is_unknown() const;

 private:
  /// A moving average of the throughput, `bytes / seconds`, that leaves out pauses of the media.
  struct Rate {
    double bytes = 0;
    double seconds = 0;
    Instant at{};
  };

  void advance();
  void ask();
  void on_listed(const Result<Answer>& answer);
  void probe(PathProbe order);
  void on_probed(std::uint64_t id, std::optional<std::chrono::microseconds> round_trip);
  [[nodiscard]] std::optional<std::uint64_t> rate_on(home::PathKind path) const;

  Context context_;
  NodeId home_;
  PathChoice choice_;
  FetchPort::Handle timer_;
  std::optional<Instant> timer_at_;
  std::map<std::uint64_t, FetchPort::Handle> probes_;
  std::vector<OnView> waiting_;
  std::array<Rate, PathCounts::kinds> rates_{};
};

class DirectPaths final {
 public:
  explicit DirectPaths(HomePaths::Context context) : context_(std::move(context)) {}

  [[nodiscard]] std::shared_ptr<HomePaths> of(const NodeId& home);
  [[nodiscard]] const PathCounts& counts() const { return *context_.counts; }

 private:
  HomePaths::Context context_;
  std::map<NodeId, std::shared_ptr<HomePaths>> homes_;
};

}  // namespace hearth::client
