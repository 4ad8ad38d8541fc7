#include "sim/world/sim_link.hpp"

#include "actors/link/link_shell.hpp"
#include "actors/link/wire.hpp"
#include "messages/base/limits.hpp"

#include <caf/actor_cast.hpp>
#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/send.hpp>
#include <caf/stateful_actor.hpp>

#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(hearth::sim::SocketEvent)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(std::shared_ptr<hearth::link::HelloWork>)

namespace hearth::sim {

namespace {

/// What a real socket's buffer takes before `unsent` grows.
constexpr std::size_t socket_buffer = std::size_t{256} << 10U;

class SimWire final : public link::Wire {
 public:
  /// A link that sends no more than `unsent_max` before it hears is told in time.
  SimWire(Network& network, HostId host, std::size_t unsent_max)
      : network_(network), host_(host), told_every_(std::max<std::size_t>(unsent_max / 2, 1)) {}

  void start(link::LinkShell& shell, SocketSink sink, const std::vector<std::uint16_t>& ports) {
    shell_ = &shell;
    sink_ = std::move(sink);
    for (const auto port : ports) {
      network_.listen(host_, port, sink_);
    }
  }

  void dial(const link::OpenConnection& order) override {
    adopt(network_.dial(host_, order.endpoint, sink_), order.connection);
  }
  void send(std::uint64_t connection, BytesView bytes) override {
    const auto socket = socket_of(connection);
    if (!socket) {
      return;
    }
    network_.send(*socket, {bytes.begin(), bytes.end()});
    auto& line = lines_[connection];
    line.untold += bytes.size();
    if (line.untold >= told_every_ && network_.under_way(*socket) < socket_buffer) {
      line.untold = 0;  // the kernel has taken them: a real socket is writable again at once
      sink_(std::chrono::nanoseconds(0), {SocketEvent::Kind::room, *socket});
    }
  }
  void close(std::uint64_t connection) override {
    if (const auto socket = socket_of(connection)) {
      lines_[connection] = {};
      network_.close(*socket, true);
    }
  }
  void refuse(std::uint64_t connection, BytesView bytes) override {
    if (const auto socket = socket_of(connection)) {
      lines_[connection] = {};
      network_.send(*socket, {bytes.begin(), bytes.end()});
      network_.close(*socket, false);
    }
  }
  void pause(std::uint64_t connection) override {
    if (const auto socket = socket_of(connection)) {
      network_.pause(*socket);
    }
  }
  void resume(std::uint64_t connection) override {
    if (const auto socket = socket_of(connection)) {
      network_.resume(*socket);
    }
  }

  [[nodiscard]] bool is_for_households(std::uint64_t connection) const {
    const auto socket = socket_of(connection);
    return !socket || network_.is_for_households(*socket);
  }

  void on_event(SocketEvent& event) {
    using Kind = SocketEvent::Kind;
    if (!network_.admit(event)) {
      if (event.kind == Kind::closed && event.count == 1) {
        end(event.socket);  // Told by the own kernel, which has forgotten the socket already.
      }
      return;
    }
    if (event.kind == Kind::accepted) {
      const auto peer = network_.host_of(Network::peer_of(event.socket));
      adopt(event.socket, shell_->accepted(std::to_string(static_cast<std::uint32_t>(peer)),
                                           Millis(event.count)));
      return;
    }
    const auto connection = network_.label_of(event.socket);
    if (socket_of(connection) != event.socket) {
      return;
    }
    auto& line = lines_[connection];
    switch (event.kind) {
      case Kind::bytes:
        tell_written(event.socket, line);
        shell_->received(connection, event.bytes);
        break;
      case Kind::room: tell_written(event.socket, line); break;
      case Kind::finished:
        line = {};
        network_.close(event.socket, false);
        shell_->closed(connection);
        break;
      case Kind::closed: end(event.socket); break;
      default: break;
    }
  }

 private:
  struct Line {
    SocketId socket = 0;     ///< 0: the connection is closed, or is a tunnel.
    std::size_t untold = 0;  ///< Bytes sent since `written`.
  };

  void end(SocketId socket) {
    if (const auto connection = network_.label_of(socket); socket_of(connection) == socket) {
      lines_[connection] = {};
      shell_->closed(connection);
    }
  }
  void tell_written(SocketId socket, Line& line) {
    const auto under_way = network_.under_way(socket);
    line.untold = 0;
    shell_->written(network_.label_of(socket), under_way - std::min(under_way, socket_buffer));
  }
  void adopt(SocketId socket, std::uint64_t connection) {
    lines_.resize(std::max<std::size_t>(lines_.size(), connection + 1));
    lines_[connection] = {socket, 0};
    network_.set_label(socket, connection);
  }
  [[nodiscard]] std::optional<SocketId> socket_of(std::uint64_t connection) const {
    const bool is_open = connection < lines_.size() && lines_[connection].socket != 0;
    return is_open ? std::optional(lines_[connection].socket) : std::nullopt;
  }

  Network& network_;
  HostId host_;
  std::size_t told_every_;
  SocketSink sink_;
  link::LinkShell* shell_ = nullptr;
  std::vector<Line> lines_;  ///< By connection, which the link numbers from 1.
};

struct SimLinkState {
  static inline const char* name = "link";
  std::unique_ptr<SimWire> wire;
  std::unique_ptr<link::LinkShell> shell;
};

/// Before the shell has them: messages that the filters drop. Who asks hears in the end what it
/// would of one that was lost; who answers is heard as one whose answer did not come. What is lost
/// takes no credit of the link.
caf::message_handler sieve(caf::event_based_actor* self, const std::shared_ptr<SimLinkParts>& parts,
                           link::LinkShell& shell) {
  const auto is_lost = [parts](const NodeId& to, const Envelope& envelope) {
    return parts->filters->drops(parts->link.self.identity.id, to, envelope);
  };
  const Error lost{ErrorCode::timed_out, "the message was lost"};
  const auto answer_late = [self, lost](const Ask& ask) {
    if (const auto& asker = self->current_sender()) {
      caf::delayed_anon_send(caf::actor_cast<caf::actor>(asker),
                             std::min<Millis>(ask.budget, limits::request_budget_max),
                             Answered{ask.token, lost});
    }
  };
  return {
      [is_lost, &shell, answer_late](const Ask& ask) {
        if (is_lost(ask.to, ask.envelope)) {
          answer_late(ask);
        } else {
          shell.take(ask);
        }
      },
      [is_lost, &shell](const Tell& tell) {
        if (!is_lost(tell.to, tell.envelope)) {
          shell.take(tell);
        }
      },
      [is_lost, &shell, lost, parts](Reply& reply) {
        if (reply.answer && is_lost(reply.to.node, reply.answer.value())) {
          reply.answer = lost;
        } else if (reply.answer) {
          reply.answer = parts->filters->answered(parts->link.self.identity.id, reply.to.node,
                                                  std::move(reply.answer.value()));
        }
        shell.take(reply);
      },
  };
}

/// A server gets a hello back when its processor has done that work and all before it.
link::LinkOptions with_hello_thread(const SimLinkParts& parts, const SimWire& wire,
                                    const caf::actor_addr& link) {
  auto options = parts.link;
  if (link::is_listed(options.self.role)) {
    options.defer_hello = [&processor = parts.network->processor_of(parts.host),
                           &timers = *parts.timers, &wire,
                           link](std::shared_ptr<link::HelloWork> work) {
      const auto one = processor.cost_for(false, processor.service.connection);
      const auto cost = processor.cost_for(wire.is_for_households(work->connection),
                                           processor.service.connection);
      const auto of_others = processor.time_for(cost - one);
      processor.charge_call(cost, timers.now());
      processor.overtaken += of_others;
      timers.after(processor.handshakes_end_after(timers.now()),
                   [&processor, of_others, link, work = std::move(work)] {
                     processor.overtaken -= of_others;
                     if (const auto alive = caf::actor_cast<caf::actor>(link)) {
                       work->run();
                       caf::anon_send(alive, work);
                     }
                   });
    };
  }
  return options;
}

caf::behavior sim_link(caf::stateful_actor<SimLinkState>* self,
                       const std::shared_ptr<SimLinkParts>& parts,
                       const std::function<void(const Error&)>& failed) {
  auto& state = self->state;
  state.wire =
      std::make_unique<SimWire>(*parts->network, parts->host, parts->link.limits.unsent_max);
  state.shell = std::make_unique<link::LinkShell>(
      link::LinkShell::Parts{self, state.wire.get(), parts->wall, parts->counters.get(), failed},
      with_hello_thread(*parts, *state.wire, self->address()));
  state.wire->start(*state.shell, sink_of(*parts->timers, self), parts->listen);
  // What comes most is first: handlers are tried in their order.
  return caf::message_handler{
      [wire = state.wire.get()](SocketEvent& event) { wire->on_event(event); }}
      .or_else(sieve(self, parts, *state.shell))
      .or_else(state.shell->handlers())
      .or_else([shell = state.shell.get()](const std::shared_ptr<link::HelloWork>& work) {
        shell->hello_answered(*work);
      });
}

}  // namespace

SocketSink sink_of(Timers& timers, const caf::actor& actor) {
  return [&timers, address = caf::actor_cast<caf::actor_addr>(actor)](
             std::chrono::nanoseconds delay, SocketEvent event) {
    timers.after(delay, [address, event = std::move(event)]() mutable {
      if (const auto to = caf::actor_cast<caf::actor>(address)) {
        caf::anon_send(to, std::move(event));
      }
    });
  };
}

LinkMaker sim_link_maker(SimLinkParts parts) {
  auto shared = std::make_shared<SimLinkParts>(std::move(parts));
  return [shared](caf::event_based_actor* root,
                  std::function<void(const Error&)> failed) -> caf::actor {
    return root->spawn<caf::linked>(sim_link, shared, std::move(failed));
  };
}

}  // namespace hearth::sim
