#pragma once

#include "actors/edge/browser_dial_machine.hpp"
#include "sim/timers.hpp"
#include "sim/world/post.hpp"

#include <cstdint>
#include <map>
#include <memory>

namespace hearth::sim {

class SimPool;

/// SimSite stands for the HTTPS server of one life of a home. It dials super-peers as the real
/// `BrowserDialMachine` orders, and echoes what each browser sends, so that a browser can check
/// every byte. It vouches for a browser that sends `password` after its ClientHello.
class SimSite final {
 public:
  static constexpr std::uint8_t password = 0xa5;

  /// `pool` is the home's, and outlives it.
  SimSite(Timers& timers, SimPool& pool);
  SimSite(const SimSite&) = delete;
  SimSite& operator=(const SimSite&) = delete;
  ~SimSite();

  /// Takes a command of the machine.
  void take(const edge::BrowserDialMachine::Command& command);
  Post<edge::BrowserDialMachine::External> actor;

  /// The last domain that a directory named. As a real home does, it answers to no other.
  [[nodiscard]] const edge::EdgeService& service() const { return service_; }
  [[nodiscard]] std::size_t connections() const { return connections_.size(); }
  /// When a browser last showed its credential.
  [[nodiscard]] Instant vouched_at() const { return vouched_at_; }

 private:
  struct Connection;
  void dial(const edge::DialBrowser& order);
  void arrived(Connection& connection, BytesView bytes);

  Timers& timers_;
  SimPool& pool_;
  Instant vouched_at_{};
  edge::EdgeService service_;
  std::map<std::uint64_t, std::unique_ptr<Connection>> connections_;
  std::uint64_t last_connection_ = 0;
};

}  // namespace hearth::sim
