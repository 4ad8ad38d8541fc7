#pragma once

#include "nodes/cluster/relay/read_batcher.hpp"
#include "nodes/cluster/relay/splice_pump.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <cstdint>
#include <optional>
#include <vector>

namespace hearth {

/// ReadScheduler watches the legs of a splice loop, and saves wake-ups for those that carry bulk
/// data, because a wake-up costs about as much as moving 64 KiB. After each MiB from a home it
/// chooses the leg's `ReadMode`. No byte waits longer than 3 ms, and the first MiB
/// of a stream, its FIN and the client's bytes never wait.
///
/// The loop calls `moved` after each turn, `wake` for `wake_tag`, and `due` in each round.
class ReadScheduler {
 public:
  /// The tag of an event in the loop's epoll set. It is no connection id.
  static constexpr std::uint64_t wake_tag = ~std::uint64_t{1};

  /// `legs` outlives this.
  explicit ReadScheduler(Legs& legs) : legs_(legs) {}

  /// `epoll` is the loop's set. Both return false if the kernel refuses.
  [[nodiscard]] bool prepare(int epoll);
  [[nodiscard]] bool watch(const Leg& leg) const;

  void moved(Leg& leg, std::uint64_t bytes, Instant now);
  void wake(Instant now);
  /// Marks the legs that are to be read now as readable. The result lives until the next call.
  [[nodiscard]] const std::vector<Leg*>& due(Instant now);
  [[nodiscard]] std::optional<Instant> due_at() const;

 private:
  void set_mode(Leg& leg, ReadMode mode);
  void poll_steady(Instant now);
  [[nodiscard]] Leg* find(relay::ConnectionId id) const;

  Legs& legs_;
  int epoll_ = -1;
  ReadBatcher fast_;
  /// Holds the steady legs, level-triggered. It wakes the loop only while arrivals are sparse.
  UniqueFd steady_;
  bool steady_wakes_ = true;
  Instant polled_at_{};
  std::optional<Instant> poll_at_;
  std::vector<Leg*> due_;
};

}  // namespace hearth
