// The machines of a full super-peer and of a directory that knows all homes, without sockets and on
// virtual time. A row is `metric  value`. Only the time spent inside those machines is counted.

#include "actors/directory/directory_machine.hpp"
#include "actors/link/link_machine.hpp"
#include "actors/relay/relay_machine.hpp"
#include "messages/base/check.hpp"
#include "messages/base/little_endian.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/relay/relay_messages.hpp"
#include "messages/seal/ticket.hpp"

#include <algorithm>
#include <cstdio>
#include <ctime>
#include <deque>
#include <malloc.h>
#include <memory>
#include <utility>
#include <vector>

namespace hearth {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t homes_of_a_super_peer = 100'000;
constexpr std::size_t homes_of_the_service = 1'200'000;

void row(const char* metric, double value) {
  std::printf("%-52s%12.2f\n", metric, value);
  std::fflush(stdout);
}

double heap_bytes() {
  const auto heap = mallinfo2();
  return static_cast<double>(heap.uordblks + heap.hblkhd);
}

/// Meter adds up the processor time of steps.
struct Meter {
  template <class Step>
  void run(const Step& step) {
    const auto begin = thread_ms();
    step();
    const auto took = thread_ms() - begin;
    total_ms += took;
    longest_ms = std::max(longest_ms, took);
  }
  static double thread_ms() {
    timespec time{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return static_cast<double>(time.tv_sec) * 1e3 + static_cast<double>(time.tv_nsec) / 1e6;
  }

  double total_ms = 0;
  double longest_ms = 0;
};

struct Noon final : WallClock {
  [[nodiscard]] WallTime now() const override { return WallTime(Millis(1'800'000'000'000)); }
};

seal::ListedNode listed(const seal::Identity& node, Role role) {
  return {node.keys, role, "eu", {{"localhost", 1}}, {}, false};
}

/// Joins a link and a relay as their actors do.
struct SuperPeer {
  SuperPeer(const seal::Identity& self, const seal::NodeList& nodes, const WallClock& clock)
      : link({{self, Role::super_peer, "eu"}, nodes, {}, {.sessions = 200'000}}),
        relay(self.id, nodes, clock, {.homes = 150'000}) {
    link.bind("relay");
  }

  /// Returns the bytes that it sends.
  Bytes settle(const link::LinkTime& at) {
    Bytes sent;
    for (auto outputs = link.take_outputs(); !outputs.empty(); outputs = link.take_outputs()) {
      for (auto& output : outputs) {
        if (auto* send = std::get_if<link::SendBytes>(&output)) {
          sent.insert(sent.end(), send->bytes.begin(), send->bytes.end());
          link.written(send->connection, 0, at);
        } else if (const auto* up = std::get_if<PeerUp>(&output)) {
          relay.step(*up, at.now);
        } else if (const auto* down = std::get_if<PeerDown>(&output)) {
          relay.step(*down, at.now);
        } else if (const auto* message = std::get_if<link::DeliverTo>(&output)) {
          link.reply(relay.step(message->delivered, at.now).replies.at(0), at);
        }
      }
    }
    return sent;
  }

  link::LinkMachine link;
  relay::RelayMachine relay;
};

struct Home {
  link::LinkSelf self{seal::Identity::generate(), Role::home, ""};
  std::optional<link::ChannelMachine> channel;
  std::uint64_t connection = 0;
};

class FullSuperPeer {
 public:
  void measure() {
    Meter attaching;
    for (std::size_t i = 0; i < homes_of_a_super_peer; ++i) {
      attach(homes_.emplace_back(), attaching);
      pass(1ms, beats_);
    }
    row("machines.super-peer.ms_to_attach_a_home", attaching.total_ms / homes_of_a_super_peer);
    beats_ = {};
    pass(110s, beats_);
    HEARTH_CHECK(server_->relay.homes().size() == homes_of_a_super_peer);
    row("machines.super-peer.homes", homes_of_a_super_peer);
    row("machines.super-peer.percent_of_a_core_per_1000_homes",
        beats_.total_ms / 110'000 * 100 / homes_of_a_super_peer * 1000);
    row("machines.super-peer.longest_step_ms", beats_.longest_ms);
    const auto full = heap_bytes();
    due_.clear();
    const auto queue = full - heap_bytes();
    Meter losing;
    pass(14s, losing);
    HEARTH_CHECK(server_->relay.homes().empty());
    row("machines.super-peer.all_fall_silent.seconds_of_a_core", losing.total_ms / 1000);
    row("machines.super-peer.all_fall_silent.longest_step_ms", losing.longest_ms);
    server_.reset();
    row("machines.super-peer.bytes_per_home",
        (full - queue - heap_bytes()) / homes_of_a_super_peer);
  }

 private:
  [[nodiscard]] link::LinkTime at() const {
    return {now_, clock_.now() + std::chrono::duration_cast<Millis>(now_.time_since_epoch())};
  }

  void exchange(Home& home, Bytes out, Meter& meter) {
    while (!out.empty()) {
      Bytes answer;
      meter.run([&] {
        server_->link.received(home.connection, std::exchange(out, {}), at());
        answer = server_->settle(at());
      });
      home.channel->feed(answer);
      while (home.channel->next(at(), out)) {
      }
    }
  }

  void say(Home& home, const link::FrameHeader& header, BytesView body, Meter& meter) {
    Bytes out;
    home.channel->send(header, body, out);
    exchange(home, std::move(out), meter);
  }

  void attach(Home& home, Meter& meter) {
    home.channel.emplace(home.self, link::Purpose::control,
                         link::Contact{self_.keys, Role::super_peer, "eu"});
    home.connection = server_->link.accepted(std::to_string(homes_.size()), at());
    Bytes hello;
    home.channel->open(hello);
    exchange(home, std::move(hello), meter);
    const seal::HomeCertificate certificate{directory_.id, home.self.identity.keys, AccountId{{1}},
                                            clock_.now(), clock_.now() + 24h};
    Header header;
    header.from = {home.self.identity.id, "home"};
    header.to = {self_.id, "relay"};
    const auto request = pack(
        header, relay::AttachHome{seal::sign_certificate(certificate, directory_.signing_seed)});
    say(home, {.kind = link::FrameKind::request, .budget_ms = 3000, .correlation = 1},
        request.bytes(), meter);
    due_.emplace(now_, &home);
  }

  void pass(Millis time, Meter& meter) {
    for (const auto end = now_ + time; now_ < end; now_ += 1ms) {
      while (!due_.empty() && due_.begin()->first <= now_) {
        auto beat = due_.extract(due_.begin());
        say(*beat.mapped(), {.kind = link::FrameKind::beat}, {}, meter);
        beat.key() += link::LinkLimits().beat_period;
        due_.insert(std::move(beat));
      }
      if (server_->link.wake_at(now_ - 1ms) <= now_) {
        meter.run([&] {
          server_->link.sweep(at());
          server_->settle(at());
        });
      }
      if (now_.time_since_epoch() % 500ms == 0ms) {
        meter.run([&] { server_->relay.step(TimerFired{1}, now_); });
      }
    }
  }

  Noon clock_;
  Instant now_{1h};
  seal::Identity self_ = seal::Identity::generate();
  seal::Identity directory_ = seal::Identity::generate();
  std::unique_ptr<SuperPeer> server_ = [this] {
    seal::NodeList nodes;
    nodes.nodes = {listed(self_, Role::super_peer), listed(directory_, Role::directory)};
    return std::make_unique<SuperPeer>(self_, nodes, clock_);
  }();
  std::deque<Home> homes_;
  std::multimap<Instant, Home*> due_;  ///< The next beat of each.
  Meter beats_;
};

/// Each home is attached to two of 24 super-peers.
void measure_directory() {
  constexpr auto super_peers = 2 * homes_of_the_service / homes_of_a_super_peer;
  std::vector<NodeId> homes(homes_of_the_service);
  std::uint64_t count = 0;
  std::ranges::generate(homes, [&] {
    SigningKey key;
    put_le(key.bytes.data(), ++count);
    return seal::node_id_of(key);
  });
  const Noon clock;
  const auto map = std::make_shared<directory::MapView>(directory::founding_map(16));
  directory::DirectoryMachine machine({seal::Identity::generate(), {}, map, {}}, clock);
  const auto before = heap_bytes();
  Meter meter;
  for (std::size_t number = 0; number < super_peers; ++number) {
    const NodeId super_peer{{static_cast<std::uint8_t>(number + 1)}};
    const auto first = homes.begin() + static_cast<long>(number / 2 * homes_of_a_super_peer);
    for (auto part = first; part < first + homes_of_a_super_peer; part += 1000) {
      const auto report = pack({}, directory::ReportPresence{1, false, {part, part + 1000}, {}});
      meter.run([&] {
        const Delivered input{ReplyTo{}, super_peer, Role::super_peer, 1, report};
        HEARTH_CHECK(machine.step(input, Instant(1h)).replies.at(0).answer.ok());
      });
    }
  }
  double attachments = 0;
  machine.presence().each_attached([&](const NodeId&, const NodeId&) { ++attachments; });
  row("machines.directory.attachments", attachments);
  row("machines.directory.bytes_per_attachment", (heap_bytes() - before) / attachments);
  row("machines.directory.seconds_to_learn_all", meter.total_ms / 1000);
  meter = {};
  const auto restart = pack({}, directory::ReportPresence{2, true, {}, {}});
  meter.run([&] {
    const Delivered input{ReplyTo{}, NodeId{{1}}, Role::super_peer, 2, restart};
    static_cast<void>(machine.step(input, Instant(1h)));
  });
  row("machines.directory.ms_to_forget_a_super_peer", meter.total_ms);
}

}  // namespace
}  // namespace hearth

int main() {
  hearth::measure_directory();
  hearth::FullSuperPeer().measure();
}
