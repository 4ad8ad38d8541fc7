#pragma once

#include "actors/relay/fair_shares.hpp"
#include "actors/relay/splice_rules.hpp"
#include "sim/world/alarm.hpp"
#include "sim/world/network.hpp"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace hearth::sim {

class SimSocket;
struct OpenedData;

/// SimSplicer moves bytes between simulated connections for the engine machine of a super-peer or
/// an edge. What the splice loop does with epoll and pipes, this does with events.
class SimSplicer final {
 public:
  using Task = std::function<SpliceEffects(Instant now)>;
  using Adopted = std::function<SpliceEffects(relay::ConnectionId, Instant now)>;

  struct Listener {
    HostId host;
    std::uint16_t port = 0;
  };

  /// `engine` outlives it. The source of a connection is its peer's host.
  SimSplicer(Network& network, Timers& timers, Listener listener, SpliceRules& engine,
             relay::ShareLimits limits = {});
  SimSplicer(const SimSplicer&) = delete;
  SimSplicer& operator=(const SimSplicer&) = delete;
  ~SimSplicer() = default;

  /// Runs `task` a moment later, as in a process, where it waits in the queue of another thread.
  void post(Task task);
  /// Takes over a connection of a pool.
  void adopt(OpenedData opened, const Adopted& adopted);

  /// Charges an edge for routing a browser, which may have left by the end of it, or for a trial.
  void charge_connection(bool is_for_a_browser);

  /// The connections that are not joined.
  [[nodiscard]] std::vector<IdleConnection> idle() const;

  /// Sees, and may change, each chunk between two joined hosts. It may be empty.
  std::function<void(HostId client, HostId home, bool is_to_client, Bytes& chunk)> passing;

 private:
  struct Leg {
    SocketId socket = 0;
    std::shared_ptr<SimSocket> adopted;
    HostId host{};  ///< The peer's.
    Instant since{};
    std::size_t wanted = 0;
    Bytes inbox;
    relay::ConnectionId other = 0;  ///< 0: not joined.
    bool is_home = false;
    bool finished = false;  ///< It sends no more.
    bool drained = false;
    bool paused = false;
  };

  void on_event(SocketEvent& event);
  void apply(SpliceEffects effects);
  void perform(const relay::ReadUpTo& effect);
  void perform(const relay::SendBytes& effect);
  void perform(const relay::Join& effect);
  void perform(const relay::ShutDown& effect);
  void perform(const relay::Close& effect);
  static void perform(const std::function<void()>& effect) { effect(); }
  void pump(relay::ConnectionId id);
  void run_turns();
  void take_turn(const relay::FairShares::Turn& turn);
  void review(relay::ConnectionId id, Leg& leg);
  void pump_later(relay::ConnectionId id);
  relay::ConnectionId add_leg(SocketId socket);
  void broken(relay::ConnectionId id);
  void tick_when_due();
  [[nodiscard]] Leg* find(relay::ConnectionId id);

  Network& network_;
  Timers& timers_;
  SpliceRules& engine_;
  HostId host_;
  relay::FairShares shares_;
  Alarm next_turn_;
  std::map<relay::ConnectionId, Leg> legs_;
  std::map<SocketId, relay::ConnectionId> by_socket_;
  relay::ConnectionId last_ = 0;
  std::optional<Instant> tick_at_;
  std::shared_ptr<int> alive_ = std::make_shared<int>();
};

}  // namespace hearth::sim
