#include "nodes/edge/edge_engine.hpp"

#include "nodes/link/connector.hpp"
#include "nodes/relay/splice_thread.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace hearth::edge {

class EdgeEngine::Rules final : public MachineRules<Rules, EdgeEngineMachine> {
 public:
  Rules(EdgeEngineMachine machine, Ports ports)
      : MachineRules(std::move(machine)), ports_(std::move(ports)) {}
  ~Rules() override { stop_threads(); }

  Result<void> start(std::vector<UniqueFd> listeners, const SpliceEngineOptions& options) {
    auto started = SpliceThread::start(std::move(listeners), options, *this);
    if (!started) {
      return started.error();
    }
    thread_ = std::move(started.value());
    return {};
  }

  void stop_threads() {
    if (thread_) {
      thread_->stop();
    }
    connector_.stop();
  }

  [[nodiscard]] SpliceThread& thread() { return *thread_; }

  SpliceEffects accepted(ConnectionId id, const std::string& source, Instant now) override {
    return for_loop(machine().accepted(id, source, now));
  }

  void carry_out(RouteWanted wanted) const { ports_.route_wanted(std::move(wanted)); }
  void carry_out(Refusal why) const { ports_.refused(why); }

  /// It follows an order, so `thread_` is set by now.
  void carry_out(const Connect& order) {
    const auto adopted = [this, attempt = order.attempt](auto upstream, Instant now) {
      jobs_.erase(attempt);
      return for_loop(machine().connected(attempt, upstream, now));
    };
    jobs_[order.attempt] = connector_.connect(order.endpoints, [this, adopted](UniqueFd socket) {
      thread_->adopt(std::move(socket), adopted);
    });
  }

  void carry_out(const Abandon& order) {
    if (const auto job = jobs_.extract(order.attempt)) {
      connector_.forget(job.mapped());
    }
  }

 private:
  Ports ports_;
  Connector connector_;
  std::map<std::uint64_t, Connector::Job> jobs_;  ///< By attempt.
  std::unique_ptr<SpliceThread> thread_;
};

EdgeEngine::EdgeEngine(std::unique_ptr<Rules> rules) : rules_(std::move(rules)) {}

EdgeEngine::~EdgeEngine() = default;

Result<std::unique_ptr<EdgeEngine>> EdgeEngine::start(std::vector<UniqueFd> listeners,
                                                      std::string domain, std::size_t descriptors,
                                                      Ports ports) {
  auto options = fitting({}, descriptors);
  options.buffer_bytes = 0;  // Browsers' lines differ too much for one size.
  EdgeLimits limits;
  limits.browsers = std::min(limits.browsers, descriptors / 3);  // Each has two sockets.
  limits.pending = std::min(limits.pending, limits.browsers / 2);
  EdgeEngineMachine machine(std::move(domain), limits, ports.site);
  auto rules = std::make_unique<Rules>(std::move(machine), std::move(ports));
  if (auto started = rules->start(std::move(listeners), options); !started) {
    return started.error();
  }
  return std::unique_ptr<EdgeEngine>(new EdgeEngine(std::move(rules)));
}

void EdgeEngine::order(EdgeCommand command) {
  rules_->thread().post([&rules = *rules_, order = std::move(command)](Instant now) {
    return rules.order(order, now);
  });
}

void EdgeEngine::stop() {
  rules_->stop_threads();
}

const SpliceCounters& EdgeEngine::counters() const {
  return rules_->thread().counters();
}

}  // namespace hearth::edge
