#include "nodes/cluster/relay/splice_engine.hpp"

#include "nodes/cluster/relay/splice_thread.hpp"

#include <algorithm>
#include <utility>

namespace hearth {

SpliceEngineOptions fitting(SpliceEngineOptions options, std::size_t descriptors) {
  const auto share = descriptors / 8 * 3;
  auto& pipes = options.pipes;
  const auto pipes_max = share / 8;  // Of two descriptors each.
  pipes.big_max = std::min(pipes.big_max, pipes_max / 2);
  pipes.small_max = std::min(pipes.small_max, pipes_max - pipes.big_max);
  auto& limits = options.limits;
  limits.connections = std::min(limits.connections, share - 2 * pipes_max);
  limits.unproven = std::min(limits.unproven, limits.connections / 2);
  return options;
}

struct SpliceEngine::State {
  std::unique_ptr<RelayRules> rules;
  std::unique_ptr<SpliceThread> thread;
};

SpliceEngine::SpliceEngine(std::unique_ptr<State> state) : state_(std::move(state)) {}

SpliceEngine::~SpliceEngine() = default;

Result<std::unique_ptr<SpliceEngine>> SpliceEngine::start(std::vector<UniqueFd> listeners,
                                                          const SpliceEngineOptions& options,
                                                          Report report) {
  auto state = std::make_unique<State>();
  state->rules = std::make_unique<RelayRules>(options.limits, std::move(report));
  auto thread = SpliceThread::start(std::move(listeners), options, *state->rules);
  if (!thread) {
    return thread.error();
  }
  state->thread = std::move(thread.value());
  return std::unique_ptr<SpliceEngine>(new SpliceEngine(std::move(state)));
}

void SpliceEngine::order(relay::RelayCommand command) {
  state_->thread->post([&rules = *state_->rules, order = std::move(command)](Instant now) {
    return rules.order(order, now);
  });
}

void SpliceEngine::stop() {
  state_->thread->stop();
}

const SpliceCounters& SpliceEngine::counters() const {
  return state_->thread->counters();
}

}  // namespace hearth
