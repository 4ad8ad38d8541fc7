#include "actors/link/link_shell.hpp"

#include "messages/edge/edge_messages.hpp"
#include "messages/envelope/codec.hpp"

#include <caf/actor_cast.hpp>
#include <caf/send.hpp>

#include <algorithm>
#include <type_traits>
#include <utility>
#include <variant>

namespace hearth::link {

namespace {

LinkOptions with_clock(LinkOptions options, const WallClock* wall) {
  options.is_clock_trusted = [wall] { return wall->trusted().ok(); };
  return options;
}

/// Servers and edges also ask each other regularly, which would hide how users fare.
bool is_for_a_user(const Delivered& request) {
  if (!request.reply_to || is_listed(request.role)) {
    return false;
  }
  const auto header = header_of(request.envelope);
  return header && header.value().kind != edge::IntroduceEdge::kind &&
         header.value().kind != edge::DescribeEdge::kind;
}

/// Any other refusal is a correct answer.
bool is_service_failure(ErrorCode code) {
  using enum ErrorCode;
  return code == overloaded || code == timed_out || code == outcome_unknown || code == no_quorum ||
         code == not_leader || code == clock_wrong;
}

}  // namespace

LinkShell::LinkShell(const Parts& parts, LinkOptions options)
    : parts_(parts), machine_(with_clock(std::move(options), parts.wall)) {
  parts_.counters->clocks.lost_all();  // the process before may have used the same counters
  parts_.counters->servers = std::make_shared<const LinkCounters::Servers>();
  parts_.counters->root_census = std::make_shared<const RootCensus>();
}

caf::message_handler LinkShell::handlers() {
  // CAF tries them in this order, so the frequent ones come first.
  return {
      [this](const SweepLink& sweep) { on_sweep(sweep.alarm); },
      [this](const Ask& ask) { take(ask); },
      [this](const Tell& tell) { take(tell); },
      [this](const Reply& reply) { take(reply); },
      [this](BindActor& bind) {
        machine_.bind(bind.name);
        actors_[std::move(bind.name)] = std::move(bind.actor);
      },
      [this](WatchPeers& watch) { on_watch(std::move(watch.actor)); },
      [this](const LinkOrder& order) {
        machine_.order(order, now());
        settle();
      },
      [this](const OfferNodeList& offer) {
        // A list that is not newer, or not valid, changes nothing; whoever offers it knows why.
        static_cast<void>(machine_.replace_nodes(offer.signed_list, now()));
        settle();
      },
      [this](const PreferRegion& near) {
        announce(NodesListed{machine_.nodes(), near.region});
      },
  };
}

std::uint64_t LinkShell::accepted(const std::string& source, Millis waited) {
  const auto connection = machine_.accepted(source, now(), waited);
  settle();
  return connection;
}

void LinkShell::received(std::uint64_t connection, BytesView bytes) {
  machine_.received(connection, bytes, now());
  settle();
}

void LinkShell::hello_answered(HelloWork& work) {
  machine_.hello_answered(work, now());
  settle();
}

void LinkShell::written(std::uint64_t connection, std::size_t unsent) {
  machine_.written(connection, unsent, now());
  settle();
}

void LinkShell::closed(std::uint64_t connection) {
  machine_.closed(connection, now());
  settle();
}

void LinkShell::take(const Tell& tell) {
  machine_.tell(tell, now());
  settle();
}

void LinkShell::take(const Reply& reply) {
  if (reply.to.received && !reply.answer && is_service_failure(reply.answer.error().code)) {
    ++parts_.counters->failed;
  } else if (reply.to.received) {
    parts_.counters->served.add(now().now - *reply.to.received);
  }
  machine_.reply(reply, now());
  settle();
}

void LinkShell::take(const Ask& ask) {
  const auto asker = ++asker_last_;
  askers_.emplace(asker, parts_.self->current_sender());
  machine_.ask(asker, ask, now());
  settle();
}

void LinkShell::on_watch(caf::actor watcher) {
  for (const auto& entry : up_) {
    caf::anon_send(watcher, PeerUp{entry.second});
  }
  watchers_.push_back(std::move(watcher));
}

void LinkShell::on_sweep(Instant alarm) {
  std::erase(alarms_, alarm);
  machine_.sweep(now());
  settle();
}

LinkTime LinkShell::now() const {
  return LinkTime{parts_.self->clock().now(), parts_.wall->now()};
}

void LinkShell::settle() {
  // Other threads must not see a moment in which a directory is neither connected nor excused.
  auto& is_excused = parts_.counters->needs_no_directory;
  if (machine_.needs_no_directory()) {
    is_excused = true;
  }
  for (auto& output : machine_.take_outputs()) {
    carry_out(output);
  }
  if (const bool needs_none = machine_.needs_no_directory(); is_excused != needs_none) {
    is_excused = needs_none;
  }
  if (const auto census = machine_.root_census(); census != root_census_) {
    root_census_ = census;
    parts_.counters->root_census = std::make_shared<const RootCensus>(census);
  }
  arm();
}

void LinkShell::carry_out(LinkOutput& output) {
  auto& wire = *parts_.wire;
  std::visit(
      [&](auto& wanted) {
        using Wanted = std::decay_t<decltype(wanted)>;
        if constexpr (std::is_same_v<Wanted, OpenConnection>) {
          wire.dial(wanted);
        } else if constexpr (std::is_same_v<Wanted, SendBytes>) {
          wire.send(wanted.connection, wanted.bytes);
        } else if constexpr (std::is_same_v<Wanted, CloseConnection>) {
          wanted.refusal.empty() ? wire.close(wanted.connection)
                                 : wire.refuse(wanted.connection, wanted.refusal);
        } else if constexpr (std::is_same_v<Wanted, PauseReading>) {
          wire.pause(wanted.connection);
        } else if constexpr (std::is_same_v<Wanted, ResumeReading>) {
          wire.resume(wanted.connection);
        } else if constexpr (std::is_same_v<Wanted, DeliverTo>) {
          deliver(wanted);
        } else if constexpr (std::is_same_v<Wanted, AnswerAsker>) {
          answer(wanted);
        } else if constexpr (std::is_same_v<Wanted, IdentityTaken>) {
          if (parts_.failed) {
            parts_.failed(wanted.why);
          }
        } else if constexpr (std::is_same_v<Wanted, Counted>) {
          parts_.counters->count(wanted.what);
        } else if constexpr (std::is_same_v<Wanted, Rejected>) {
          parts_.counters->count(wanted.reason);
          parts_.counters->overloaded_until = machine_.overloaded_until();
        } else {
          announce(wanted);
        }
      },
      output);
}

/// An alarm cannot be taken back: a later one that is under way is still good when its time comes.
void LinkShell::arm() {
  const auto at = parts_.self->clock().now();
  const auto wake = machine_.wake_at(at);
  if (!wake || (!alarms_.empty() && alarms_.back() <= *wake)) {
    return;
  }
  alarms_.push_back(*wake);
  const auto delay = std::max<Instant::duration>(*wake - at, Millis(1));
  caf::delayed_anon_send(caf::actor_cast<caf::actor>(parts_.self), delay, SweepLink{*wake});
}

void LinkShell::deliver(DeliverTo& message) {
  if (is_for_a_user(message.delivered)) {
    message.delivered.reply_to->received = now().now;
  }
  const auto found = actors_.find(message.actor);
  if (found != actors_.end()) {
    caf::anon_send(found->second, std::move(message.delivered));
  }
}

void LinkShell::answer(AnswerAsker& message) {
  const auto found = askers_.find(message.asker);
  if (found == askers_.end()) {
    return;
  }
  if (found->second) {
    caf::anon_send(caf::actor_cast<caf::actor>(found->second), std::move(message.answered));
  }
  askers_.erase(found);
}

void LinkShell::announce(const PeerUp& up) {
  // It told the time within the round trip: after a long one nobody knows when.
  if (is_listed(up.peer.role) && up.peer.round_trip < clock_error_max) {
    parts_.counters->clocks.heard(up.peer.session, up.peer.wall, now().now);
  }
  up_[up.peer.node] = up.peer;
  parts_.counters->peers = up_.size();
  publish_server(up.peer, true);
  if (!is_outdated(up.peer.features) && outdated_.erase(up.peer.node) > 0) {
    parts_.counters->outdated = std::make_shared<const LinkCounters::Outdated>(outdated_);
  }
  for (const auto& watcher : watchers_) {
    caf::anon_send(watcher, up);
  }
}

void LinkShell::announce(const OutdatedServer& server) {
  outdated_[server.node] = server;
  parts_.counters->outdated = std::make_shared<const LinkCounters::Outdated>(outdated_);
}

void LinkShell::publish_server(const PeerInfo& peer, bool is_up) const {
  if (!is_listed(peer.role)) {
    return;
  }
  auto servers = *parts_.counters->servers.load();
  if (is_up) {
    servers.emplace(peer.node, peer.role);
  } else {
    servers.erase(peer.node);
  }
  parts_.counters->servers = std::make_shared<const LinkCounters::Servers>(std::move(servers));
}

void LinkShell::announce(const PeerTime& time) {
  parts_.counters->clocks.heard(time.session, time.wall, now().now);
  for (const auto& watcher : watchers_) {
    caf::anon_send(watcher, time);
  }
}

void LinkShell::announce(const PeerHealth& health) {
  for (const auto& watcher : watchers_) {
    caf::anon_send(watcher, health);
  }
}

void LinkShell::announce(const PeerBusy& busy) {
  for (const auto& watcher : watchers_) {
    caf::anon_send(watcher, busy);
  }
}

void LinkShell::announce(const AccountChanging& news) {
  for (const auto& watcher : watchers_) {
    caf::anon_send(watcher, news);
  }
}

void LinkShell::announce(const NodesListed& listed) {
  parts_.counters->node_list = std::make_shared<const Bytes>(machine_.signed_list());
  for (const auto& watcher : watchers_) {
    caf::anon_send(watcher, listed);
  }
}

void LinkShell::announce(const PeerDown& down) {
  parts_.counters->clocks.lost(down.session);
  const auto found = up_.find(down.node);
  if (found != up_.end() && found->second.session == down.session) {
    publish_server(found->second, false);
    up_.erase(found);
    parts_.counters->peers = up_.size();
  }
  for (const auto& watcher : watchers_) {
    caf::anon_send(watcher, down);
  }
}

}  // namespace hearth::link
