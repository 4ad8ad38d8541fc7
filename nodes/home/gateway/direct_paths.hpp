#pragma once

#include "actors/client/path_choice.hpp"
#include "nodes/common/link/data_pool.hpp"
#include "nodes/home/gateway/library_client.hpp"
#include "nodes/home/media/media_source.hpp"

#include <array>
#include <atomic>
#include <cstdint>
#include <map>
#include <memory>
#include <vector>

namespace hearth::gateway {

/// PathCounts has a gateway's connections and media bytes for each `home::PathKind`.
struct PathCounts {
  static constexpr std::size_t kinds = 4;
  std::array<std::atomic<std::uint64_t>, kinds> streams{};
  std::array<std::atomic<std::uint64_t>, kinds> bytes{};
};

/// HomePaths runs the `client::PathChoice` of one home on the loop's thread, and measures the rate
/// of its streams. Functions named as in `PathChoice` do what they do there.
class HomePaths final : public std::enable_shared_from_this<HomePaths> {
 public:
  /// The first three must outlive every `HomePaths`.
  struct Context {
    http::EventLoop& loop;
    DataPool& pool;
    LibraryClient& library;
    std::shared_ptr<PathCounts> counts;
    bool is_allowed = false;
  };

  HomePaths(Context context, const NodeId& home);
  HomePaths(const HomePaths&) = delete;
  HomePaths& operator=(const HomePaths&) = delete;
  ~HomePaths();

  void used();
  void route(client::StreamPlan& plan);
  /// Media came, `gap` after the plan or after the media before it.
  void received(const client::StreamRoute& route, std::uint64_t bytes, Instant::duration gap);
  void broke(const client::StreamRoute& route, const client::StreamBroken& broken);
  void was_slow(const client::StreamRoute& route, std::uint64_t bytes_per_s);
  /// Measures the path, and replies when the race is decided.
  void show(media::Reply<client::PathView> reply);

  [[nodiscard]] const Context& context() const { return context_; }
  [[nodiscard]] const client::PathChoice& choice() const { return choice_; }
  /// Whether the home has never answered and nobody waits for it.
  [[nodiscard]] bool is_unknown() const;

 private:
  /// A moving average over the last seconds in which media flowed.
  struct Rate {
    double bytes = 0;
    double seconds = 0;
    Instant at{};
  };

  void advance();
  void ask();
  void on_listed(const Result<client::Answer>& answer);
  void probe(client::PathProbe order);
  void on_probed(std::uint64_t id, std::optional<std::chrono::microseconds> round_trip);
  [[nodiscard]] std::optional<std::uint64_t> rate_on(home::PathKind path) const;

  Context context_;
  NodeId home_;
  client::PathChoice choice_;
  std::shared_ptr<void> timer_;
  std::optional<Instant> timer_at_;
  std::map<std::uint64_t, DataPool::Job> probes_;
  std::vector<media::Reply<client::PathView>> waiting_;
  std::array<Rate, PathCounts::kinds> rates_{};
};

/// DirectPaths has a gateway's `HomePaths`.
class DirectPaths final {
 public:
  explicit DirectPaths(HomePaths::Context context) : context_(std::move(context)) {}

  /// On the loop's thread.
  [[nodiscard]] std::shared_ptr<HomePaths> of(const NodeId& home);
  /// Sets the `hearth_path_*` metrics. From any thread.
  void show(Metrics& metrics) const;

 private:
  HomePaths::Context context_;
  std::map<NodeId, std::shared_ptr<HomePaths>> homes_;
};

}  // namespace hearth::gateway
