#include "nodes/cluster/edge/edge_engine.hpp"

#include "nodes/cluster/edge/check_queue.hpp"
#include "nodes/cluster/relay/splice_thread.hpp"
#include "nodes/common/link/connector.hpp"
#include "nodes/common/link/data_pool.hpp"
#include "nodes/common/link/socket.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <utility>

namespace hearth::edge {

class EdgeEngine::Rules final : public MachineRules<Rules, EdgeEngineMachine> {
 public:
  Rules(EdgeEngineMachine machine, Ports ports)
      : MachineRules(std::move(machine)), ports_(std::move(ports)) {}
  ~Rules() override { stop_threads(); }

  Result<void> start(std::vector<UniqueFd> listeners, const SpliceEngineOptions& options) {
    checks_.open(listeners);
    HEARTH_TRY_VALUE(started, SpliceThread::start(std::move(listeners), options, *this));
    thread_ = std::move(started);
    return {};
  }

  void stop_threads() {
    if (thread_) {
      thread_->stop();
    }
    connector_.stop();
    pool_.stop();
  }

  [[nodiscard]] SpliceThread& thread() { return *thread_; }

  SpliceEffects accepted(ConnectionId id, const std::string& source, Instant now) override {
    return for_loop(machine().accepted(id, source, now));
  }
  void waited(Millis time) override { machine().waited(time); }

  void carry_out(RouteWanted wanted) const { ports_.route_wanted(std::move(wanted)); }
  void carry_out(const SuperPeerTried& trial) const { ports_.tried(trial); }
  void carry_out(CallsCounted calls) const { ports_.counted(calls); }
  void carry_out(Refusal why) const { ports_.refused(why); }

  /// It follows an order, so `thread_` is set by now.
  void carry_out(const Connect& order) {
    if (order.checker) {
      checks_.on_health_check(*order.checker, std::chrono::steady_clock::now());
    }
    const auto adopted = [this, attempt = order.attempt](auto upstream, Instant now) {
      jobs_.erase(attempt);
      return for_loop(machine().connected(attempt, upstream, now));
    };
    jobs_[order.attempt] = connector_.connect(order.endpoints, [this, adopted](UniqueFd socket) {
      thread_->adopt(std::move(socket), adopted);
    });
  }

  void carry_out(link::ParkingWish wish) { pool_.want(std::move(wish)); }

  void carry_out(OpenData order) {
    const auto attempt = order.attempt;
    const auto adopted = [this, attempt](auto upstream, Instant now) {
      carry_out(Abandon{attempt});
      return for_loop(machine().connected(attempt, upstream, now));
    };
    const auto opened = [this, attempt, adopted](Result<OpenedData> result) {
      if (result) {
        return thread_->adopt(std::move(result.value().socket), adopted);
      }
      thread_->post([this, attempt, why = result.error().code](Instant now) {
        carry_out(Abandon{attempt});
        return for_loop(machine().refused(attempt, why, now));
      });
    };
    pool_jobs_[attempt] = pool_.open(std::move(order.request), opened);
  }

  [[nodiscard]] const DataPool& pool() const { return pool_; }
  [[nodiscard]] const Durations& routed() { return machine().routed(); }

  void carry_out(const Abandon& order) {
    if (const auto job = pool_jobs_.extract(order.attempt)) {
      pool_.forget(job.mapped());
    }
    if (const auto job = jobs_.extract(order.attempt)) {
      connector_.forget(job.mapped());
    }
  }

 private:
  Ports ports_;
  CheckQueue checks_;
  DataPool pool_{Role::client};
  std::map<std::uint64_t, DataPool::Job> pool_jobs_;  ///< By attempt.
  Connector connector_;                               ///< For the edge's own site.
  std::map<std::uint64_t, Connector::Job> jobs_;      ///< By attempt.
  std::unique_ptr<SpliceThread> thread_;
};

EdgeEngine::EdgeEngine(std::unique_ptr<Rules> rules) : rules_(std::move(rules)) {}

EdgeEngine::~EdgeEngine() = default;

Result<std::unique_ptr<EdgeEngine>> EdgeEngine::start(std::vector<UniqueFd> listeners,
                                                      std::string domain, std::size_t descriptors,
                                                      std::size_t browsers, Ports ports) {
  auto options = fitting({}, descriptors);
  options.buffer_bytes = 0;  // Browsers' lines differ too much for one size.
  if (ports.is_proxied) {
    options.name_source = [is_proxied = ports.is_proxied](int socket) {
      return is_proxied(socket) ? std::string(proxy_source) : source_of(socket);
    };
  }
  EdgeLimits limits;
  limits.browsers = browsers;
  limits.spare = browsers / 32 + 1;
  limits.pending = std::min(limits.pending, limits.browsers / 2);
  EdgeEngineMachine machine(std::move(domain), limits, ports.site);
  auto rules = std::make_unique<Rules>(std::move(machine), std::move(ports));
  HEARTH_TRY(rules->start(std::move(listeners), options));
  return std::unique_ptr<EdgeEngine>(new EdgeEngine(std::move(rules)));
}

void EdgeEngine::order(EdgeCommand command) {
  rules_->thread().post([&rules = *rules_, order = std::move(command)](Instant now) {
    return rules.order(order, now);
  });
}

void EdgeEngine::set_listening(bool listens) {
  rules_->thread().set_listening(listens);
}

void EdgeEngine::stop() {
  rules_->stop_threads();
}

link::PoolCounts EdgeEngine::parking() const {
  return rules_->pool().counts();
}

const Durations& EdgeEngine::routed() const {
  return rules_->routed();
}

const SpliceCounters& EdgeEngine::counters() const {
  return rules_->thread().counters();
}

}  // namespace hearth::edge
