// P6 under overload: a server that gets more calls than it can answer spends most of its time on
// useful work, keeps the homes that it has, and serves their listeners within 5 s. An overloaded
// edge may refuse new phones, but not those that it has.

#include "actors/relay/relay_machine.hpp"
#include "sim/promises/checkers.hpp"
#include "sim/promises/fault_reach.hpp"
#include "sim/world/sim_edge.hpp"

#include <range/v3/algorithm/all_of.hpp>
#include <range/v3/view/iota.hpp>

#include <algorithm>
#include <chrono>
#include <deque>
#include <fmt/format.h>
#include <map>
#include <variant>

namespace hearth::sim {

namespace {

constexpr std::chrono::seconds useful_window{15};
constexpr double useful_share_least = 0.7;
constexpr Millis listener_bound{5000};
/// Nothing is promised of a server that needs longer for one handshake.
constexpr Millis handshake_most{100};
/// By then the directories know where a home is, and a client that had lost it has asked them.
constexpr Millis attachment_known_after{3000};
/// By then everybody has noticed that a process has died.
constexpr Millis death_known_after{15'000};

class Overload final : public Checker {
 public:
  using Checker::Checker;
  [[nodiscard]] std::string_view promise() const override { return "P6"; }

  void second_passed() override {
    if (!has_only_overload()) {
      return;
    }
    for (const auto role : {drill::Role::directory, drill::Role::super_peer, drill::Role::edge}) {
      for (const auto* server : scene_.world().nodes(role)) {
        look_at(*server);
      }
    }
    look_at_homes();
  }

  void node_died(const NodeId& node) override {
    attached_since_.erase(node);
    if (looks_.erase(node) > 0) {
      server_died_at_ = scene_.now();
      attached_since_.clear();
    }
  }

  void asked_page(const NodeId& client, const NodeId& home, ErrorCode outcome,
                  Millis took) override {
    judge(client, home, took, outcome == ErrorCode::none, "a page");
  }
  void playback_began(PlaybackId playback, Millis took) override {
    const auto& start = scene_.playing.at(playback).start;
    judge(start.client, start.home, took, true, "a stream");
  }

  void browser_answered(const BrowserAnswer& answer) override {
    browsers_served_[answer.edge] += answer.is_served && !answer.was_connected ? 1 : 0;
    const auto* edge = scene_.world().find(answer.edge);
    if (edge != nullptr && (answer.was_connected || !was_slow(answer.edge)) &&
        is_let_down(answer.home, answer.took, answer.is_served)) {
      violate(
          edge->name(),
          fmt::format(
              "let a browser wait {} ms in vain for an attached home while a server was overloaded",
              answer.took.count()));
    }
  }

 private:
  struct Look {
    std::uint64_t calls = 0;
    std::uint64_t handshakes = 0;
    std::chrono::nanoseconds other_work{};
    double factor = 1;
  };

  /// Other faults have bounds of their own.
  [[nodiscard]] bool has_only_overload() const {
    using namespace drill;
    return has_fault<SlowProcess>(scene_.method) &&
           std::ranges::all_of(scene_.method, [](const Fault& fault) {
             return has_fault<SlowProcess, KillProcess, RestartProcess, HealAll>({fault});
           });
  }

  void look_at(const SimNode& server) {
    if (!server.up()) {
      return;
    }
    auto& backlog = scene_.world().network().backlog_of(server.host());
    const auto& processor = backlog.processor;
    auto& looks = looks_[server.id()];
    const bool is_edge = server.spec().role == drill::Role::edge;
    looks.push_back({backlog.calls[is_edge ? edge_port : control_port],
                     is_edge ? browsers_served_[server.id()]
                             : server.link_counters().of(link::LinkCount::proven),
                     processor.other_work, processor.service.factor});
    if (std::ssize(looks) > useful_window.count() + 1) {
      looks.pop_front();
    }
    if (looks.size() < 3) {
      return;
    }
    const auto first = looks.front();
    const auto last = looks.back();
    const auto each = processor.time_for(processor.service.accept + processor.service.connection);
    const auto is_saturated = [&](std::size_t look) {
      return (looks[look].calls - looks[look - 2].calls) * each >= std::chrono::seconds(2);
    };
    if (each <= handshake_most && is_saturated(looks.size() - 1)) {
      overloaded_at_ = scene_.now();
    }
    if (std::ssize(looks) <= useful_window.count() || first.factor != last.factor ||
        each > handshake_most ||
        !ranges::all_of(ranges::views::iota(std::size_t{2}, looks.size()), is_saturated)) {
      return;
    }
    const auto handshakes = last.handshakes - first.handshakes;
    if (handshakes * each + (last.other_work - first.other_work) <
        useful_share_least * useful_window) {
      violate(server.name(), fmt::format("finished {} handshakes in 15 s, and has time for {}",
                                         handshakes, useful_window / each));
    }
  }

  void look_at_homes() {
    const auto& super_peers = scene_.world().nodes(drill::Role::super_peer);
    for (const auto* home : scene_.world().nodes(drill::Role::home)) {
      const auto holds_it = [home](const SimNode* node) {
        const auto* machine = node->machine<relay::RelayMachine>();
        return machine != nullptr && machine->homes().contains(home->id());
      };
      if (home->up() && std::ranges::any_of(super_peers, holds_it)) {
        attached_since_.try_emplace(home->id(), scene_.now());
      } else if (attached_since_.erase(home->id()) > 0 &&
                 overloaded_at_ >
                     std::max(server_died_at_ + death_known_after, scene_.now() - useful_window)) {
        violate(home->name(), "lost its super-peers while a server was overloaded");
      }
    }
  }

  [[nodiscard]] bool was_slow(const NodeId& server) const {
    const auto looks = looks_.find(server);
    return looks == looks_.end() ||
           std::ranges::any_of(looks->second, [](const Look& look) { return look.factor > 1; });
  }

  [[nodiscard]] bool is_let_down(const NodeId& home, Millis took, bool is_served) const {
    const auto asked_at = scene_.now() - took;
    const auto attached = attached_since_.find(home);
    return (!is_served || took > listener_bound) && overloaded_at_ > asked_at &&
           attached != attached_since_.end() &&
           attached->second + attachment_known_after < asked_at;
  }

  void judge(const NodeId& client, const NodeId& home, Millis took, bool is_served,
             const char* what) {
    if (is_let_down(home, took, is_served) && scene_.are_of_one_household(client, home) &&
        !scene_.is_revoked(client)) {
      violate(scene_.name_of(client),
              fmt::format("waited {} ms {}for {} of an attached home while a server was overloaded",
                          took.count(), is_served ? "" : "in vain ", what));
    }
  }

  std::map<NodeId, std::deque<Look>> looks_;         ///< By running server, one a second.
  std::map<NodeId, Instant> attached_since_;         ///< By home.
  std::map<NodeId, std::uint64_t> browsers_served_;  ///< On new connections, by edge.
  Instant overloaded_at_ = Instant::min();
  Instant server_died_at_ = Instant::min();
};

}  // namespace

std::unique_ptr<Checker> overload_checker(Scene& scene) {
  return std::make_unique<Overload>(scene);
}

}  // namespace hearth::sim
