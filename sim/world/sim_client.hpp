#pragma once
// The simulated side of a client: a person who browses and plays, and for one client of each
// household also manages its account. Questions go to the real client machine.

#include "actors/client/client_ports.hpp"
#include "actors/client/direct_paths.hpp"
#include "actors/client/manager_machine.hpp"
#include "sim/world/network.hpp"
#include "sim/world/observer.hpp"
#include "sim/world/post.hpp"

#include <functional>
#include <map>
#include <memory>
#include <vector>

namespace hearth::sim {

class Player;
class SimPool;

/// One life of the process.
class SimClient final {
 public:
  SimClient(Network& network, Timers& timers, HostId host, NodeId self, Observer& observer);
  ~SimClient();

  /// Of the machines.
  void on_answer(client::UiAnswer answer);
  void on_answer(const client::AccountAnswer& answer);
  Post<client::UiQuestion> session;
  Post<client::AccountCommand> manager;

  using OnAnswer = std::function<void(Result<client::Answer>)>;
  void ask(client::Question question, OnAnswer on_answer);
  /// A page of what `home` has, told to the observer.
  void browse(const NodeId& home);
  /// Any other question after items, the answer told likewise; no page is expected.
  void look(const client::AskHome& question);
  using OnAccountAnswer = std::function<void(const client::AccountAnswer&)>;
  /// With `on_answer`, the observer hears nothing of the command.
  void send(const client::AccountCommand& command, OnAccountAnswer on_answer = {});

  /// Plays `item` from `offset`, at `rate` bytes a second.
  void play(PlaybackId playback, const NodeId& home, const ItemId& item, std::uint64_t offset,
            double rate);
  [[nodiscard]] std::size_t playing() const { return players_.size(); }

  [[nodiscard]] SimPool& pool() { return *pool_; }
  /// When its user last asked each home for something.
  [[nodiscard]] const std::map<NodeId, Instant>& asked_at() const { return asked_at_; }

 private:
  Network& network_;
  Timers& timers_;
  HostId host_;
  NodeId self_;
  Observer& observer_;
  void tell_page(const NodeId& home, const Result<client::Answer>& answer);
  [[nodiscard]] client::HomePaths::Context paths_context();

  std::unique_ptr<SimPool> pool_;
  client::DirectPaths paths_;
  std::map<NodeId, Instant> asked_at_;
  std::map<std::uint64_t, OnAnswer> waiting_;
  std::map<std::uint64_t, OnAccountAnswer> unobserved_;
  std::uint64_t question_last_ = 0;
  std::map<PlaybackId, std::unique_ptr<Player>> players_;
  std::shared_ptr<int> alive_ = std::make_shared<int>();
};

}  // namespace hearth::sim
