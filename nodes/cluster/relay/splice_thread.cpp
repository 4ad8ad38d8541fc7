#include "nodes/cluster/relay/splice_thread.hpp"

#include "nodes/cluster/relay/splice_loop.hpp"
#include "nodes/common/link/socket_setup.hpp"

#include <csignal>
#include <pthread.h>
#include <sys/eventfd.h>
#include <thread>
#include <utility>

namespace hearth {
namespace {

/// splice(2) into a socket that is closed raises SIGPIPE, and has no flag against it.
void block_sigpipe() {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGPIPE);
  pthread_sigmask(SIG_BLOCK, &signals, nullptr);
}

}  // namespace

struct SpliceThread::State {
  OrderQueue queue;
  SpliceCounters counters;
  std::optional<SpliceLoop> loop;
  std::thread thread;
};

SpliceThread::SpliceThread(std::unique_ptr<State> state) : state_(std::move(state)) {}

SpliceThread::~SpliceThread() {
  stop();
}

Result<std::unique_ptr<SpliceThread>> SpliceThread::start(std::vector<UniqueFd> listeners,
                                                          const SpliceEngineOptions& options,
                                                          SpliceRules& rules) {
  const SocketSetup setup{options.buffer_bytes, options.congestion_control};
  for (const auto& listener : listeners) {
    HEARTH_TRY(listen_for_data(listener.get(), setup));
  }
  auto state = std::make_unique<State>();
  state->queue.bell = UniqueFd(::eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC));
  state->loop.emplace(std::move(listeners), options, rules, state->queue, state->counters);
  HEARTH_TRY(state->loop->prepare());
  state->thread = std::thread([loop = &*state->loop] {
    block_sigpipe();
    loop->run();
  });
  return std::unique_ptr<SpliceThread>(new SpliceThread(std::move(state)));
}

void SpliceThread::post(Task task) {
  {
    const std::lock_guard lock(state_->queue.mutex);
    state_->queue.orders.push_back(std::move(task));
  }
  state_->queue.ring();
}

void SpliceThread::adopt(UniqueFd socket, Adopted adopted) {
  post([loop = &*state_->loop, shared = std::make_shared<UniqueFd>(std::move(socket)),
        then = std::move(adopted)](Instant now) {
    tune_data_socket(shared->get());
    return then(loop->add_leg(std::move(*shared)), now);
  });
}

void SpliceThread::set_listening(bool listens) {
  post([loop = &*state_->loop, listens](Instant /*now*/) {
    loop->set_listening(listens);
    return SpliceEffects{};
  });
}

void SpliceThread::stop() {
  if (!state_->thread.joinable()) {
    return;
  }
  {
    const std::lock_guard lock(state_->queue.mutex);
    state_->queue.stop = true;
  }
  state_->queue.ring();
  state_->thread.join();
}

const SpliceCounters& SpliceThread::counters() const {
  return state_->counters;
}

}  // namespace hearth
