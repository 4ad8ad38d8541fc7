#pragma once
// The engine's thread: waits for sockets, feeds the engine machine, carries out its effects.

#include "actors/relay/fair_shares.hpp"
#include "nodes/cluster/relay/pipe_pool.hpp"
#include "nodes/cluster/relay/read_scheduler.hpp"
#include "nodes/cluster/relay/splice_engine.hpp"
#include "nodes/cluster/relay/splice_pump.hpp"
#include "nodes/cluster/relay/splice_thread.hpp"
#include "nodes/common/link/listen_backlog.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <cstdint>
#include <memory>
#include <mutex>
#include <sys/epoll.h>
#include <unordered_map>
#include <utility>
#include <vector>

namespace hearth {

/// What other threads leave for the loop. `bell` wakes it.
struct OrderQueue {
  UniqueFd bell;
  std::mutex mutex;
  std::vector<SpliceThread::Task> orders;
  bool stop = false;

  void ring() const;
};

class SpliceLoop {
 public:
  SpliceLoop(std::vector<UniqueFd> listeners, const SpliceEngineOptions& options,
             SpliceRules& machine, OrderQueue& queue, SpliceCounters& counters);

  /// Errors: `limit_reached`.
  Result<void> prepare();
  /// Returns after `OrderQueue::stop`.
  void run();
  /// Watches a connected socket. Returns nothing, and closes it, if that fails.
  std::optional<relay::ConnectionId> add_leg(UniqueFd socket);
  /// While it does not listen, the kernel refuses new connections. Open ones go on.
  void set_listening(bool listens);

 private:
  void on_event(const epoll_event& event);
  void on_leg(Leg& leg, std::uint32_t events);
  bool take_orders();
  void accept_all(int listener);
  relay::ConnectionId add_unwatched(UniqueFd socket);
  void shed(int listener);

  /// Carries out `effects`, then tells the machine of what broke meanwhile.
  void apply(SpliceEffects effects);
  void perform(const relay::ReadUpTo& effect);
  void perform(const relay::SendBytes& effect);
  void perform(const relay::Join& effect);
  void perform(const relay::ShutDown& effect);
  void perform(const relay::Close& effect);
  static void perform(const std::function<void()>& effect) { effect(); }

  void read_preface(Leg& leg);
  void read_wanted();
  void enqueue(const Leg& leg);
  void run_turns();
  void after_turn(Leg& from, const PumpResult& result);
  void fit_buffers(const Leg& home) const;
  void on_drained(Leg& leg);
  void on_broken(relay::ConnectionId id);
  void close_leg(relay::ConnectionId id, bool abort);
  void show_counts();
  [[nodiscard]] Leg* find(relay::ConnectionId id);
  [[nodiscard]] int wait_ms() const;

  std::vector<UniqueFd> listeners_;
  bool listens_ = true;
  std::unordered_map<int, ListenBacklog> backlogs_;  ///< By listener.
  SpliceRules& machine_;
  OrderQueue& queue_;
  SpliceCounters& counters_;
  std::function<void(relay::ConnectionId)> on_join_;
  std::function<std::string(int)> name_source_;
  PipePool pipes_;
  SplicePump pump_;
  relay::FairShares shares_;
  bool bounds_unread_;  ///< The kernel grants a browser's largest window as a receive buffer.
  UniqueFd epoll_;
  UniqueFd spare_;  ///< Given up for a moment to refuse a connection when descriptors run out.
  Instant now_{};
  relay::ConnectionId last_id_ = 0;
  Legs legs_;
  ReadScheduler reads_{legs_};
  std::vector<relay::ConnectionId> wanted_;  ///< Of legs whose preface goes on.
  std::vector<relay::ConnectionId> broken_;
};

}  // namespace hearth
