#include "nodes/common/link/tcp_link.hpp"

#include "nodes/common/link/tcp_wire.hpp"
#include "nodes/common/support/program/descriptors.hpp"
#include "nodes/common/support/program/worker_queue.hpp"

#include <caf/actor_cast.hpp>
#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/io/broker.hpp>
#include <caf/io/middleman.hpp>
#include <caf/send.hpp>

#include <algorithm>
#include <functional>
#include <utility>

namespace hearth {

namespace {

/// A server answers hellos on a second thread, which lets nearly twice as many homes return in a
/// second. The thread ends with the options' last copy.
link::LinkOptions with_hello_thread(link::LinkOptions options, caf::io::broker* self) {
  using Work = std::shared_ptr<link::HelloWork>;
  if (!link::is_listed(options.self.role)) {
    return options;
  }
  // Only the broker's own thread may hold it strongly, or this one could come to join itself.
  auto run = [&loop = self->system().middleman().backend(),
              broker = caf::actor_cast<caf::actor_addr>(self)](Work& work, const std::stop_token&) {
    work->run();
    loop.post([broker, work] {
      if (const auto alive = caf::actor_cast<caf::actor>(broker)) {
        caf::anon_send(alive, HelloAnswered{work});
      }
    });
  };
  // The link bounds how many wait.
  options.defer_hello = [queue = std::make_shared<WorkerQueue<Work>>(1, SIZE_MAX, std::move(run))](
                            Work work) { queue->push(work); };
  return options;
}

/// Machine, shell and wire of one broker.
struct TcpLink {
  TcpLink(caf::io::broker* self, TcpLinkOptions& options, std::function<void(const Error&)> failed)
      : counters(options.counters),
        wire(self, options.connector ? options.connector : std::make_shared<Connector>()),
        shell({self, &wire, options.wall, counters.get(), std::move(failed)},
              with_hello_thread(std::move(options.link), self)) {
    wire.start(shell);
  }

  std::shared_ptr<link::LinkCounters> counters;
  TcpWire wire;
  link::LinkShell shell;
};

struct TcpLinkState {
  static inline const char* name = "link";
  std::unique_ptr<TcpLink> link;
};
using Broker = caf::io::stateful_broker<TcpLinkState>;

/// Peers must not use up the descriptors that the rest of the node needs.
void fit_into_descriptors(link::LinkLimits& limits, std::size_t given) {
  const auto share = given != 0 ? given : descriptor_limit() / 2;
  limits.strangers = std::min(limits.strangers, share / 4);
  limits.sessions = std::min(limits.sessions, share - limits.strangers);
}

caf::behavior tcp_link(Broker* self, const std::shared_ptr<TcpLinkOptions>& options,
                       const std::function<void(const Error&)>& failed) {
  fit_into_descriptors(options->link.limits, options->descriptors);
  auto& link = self->state.link;
  link = std::make_unique<TcpLink>(self, *options, failed);
  for (auto& listener : options->listeners) {
    self->add_doorman(listener.release());
  }
  self->set_exit_handler([self](const caf::exit_msg& m) { self->state.link->wire.stop(m.reason); });
  return link->shell.handlers()
      .or_else(link->wire.handlers())
      .or_else([self](const caf::io::acceptor_closed_msg&) {
        // A node that nobody can reach any more must not look healthy.
        self->state.link->wire.stop(caf::exit_reason::unhandled_exception);
      });
}

}  // namespace

LinkMaker tcp_link_maker(TcpLinkOptions options) {
  return [shared = std::make_shared<TcpLinkOptions>(std::move(options))](
             caf::event_based_actor* root, std::function<void(const Error&)> failed) {
    auto link = root->system().middleman().spawn_broker(tcp_link, shared, std::move(failed));
    root->link_to(link);
    return link;
  };
}

void adopt_connection(const caf::actor& link, UniqueFd socket, Bytes first) {
  caf::anon_send(link, AdoptTcp{std::make_shared<UniqueFd>(std::move(socket)), std::move(first)});
}

}  // namespace hearth
