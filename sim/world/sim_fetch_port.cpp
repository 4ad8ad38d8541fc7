#include "sim/world/sim_fetch_port.hpp"

#include <optional>
#include <utility>

namespace hearth::sim {
namespace {

class SimConnection final : public client::DataConnection {
 public:
  SimConnection(Timers& timers, SimPool& pool, link::DataRequest request, client::StreamPlan plan,
                OnEffects on_effects)
      : timers_(timers),
        machine_(std::move(plan)),
        on_effects_(std::make_shared<OnEffects>(std::move(on_effects))),
        lease_(pool.open(std::move(request),
                         [this](Result<OpenedData> opened) { on_opened(std::move(opened)); })) {}
  SimConnection(const SimConnection&) = delete;
  SimConnection& operator=(const SimConnection&) = delete;

  ~SimConnection() override {
    alive_.reset();
    if (socket_ && !is_finished_) {
      socket_->close(true);  // What is under way is not wanted any more.
    }
    socket_.reset();
  }

  void taken(std::uint64_t bytes) override { step(client::MediaTaken{bytes}); }

 private:
  /// Wraps `action` so that it does nothing once this connection is destroyed.
  template <class Action>
  auto guarded(const Action& action) {
    return [alive = std::weak_ptr(alive_), action](const auto&... arguments) {
      if (!alive.expired()) {
        action(arguments...);
      }
    };
  }

  void on_opened(Result<OpenedData> opened) {
    if (!opened) {  // The pool may refuse from inside `open`.
      timers_.after({}, guarded([this, why = opened.error()] { report(refusal(why)); }));
      return;
    }
    SocketHandlers handlers;
    handlers.bytes = guarded([this](const Bytes& bytes) { step(client::DataArrived{bytes}); });
    handlers.closed = guarded([this] { step(client::DataClosed{}); });
    handlers.finished = handlers.closed;
    socket_ = std::move(opened.value().socket);
    socket_->hand_to(handlers);
    tick_later();
    step(client::DataConnected{opened.value().ordered_at});
    if (!opened.value().unread.empty()) {
      handlers.bytes(std::move(opened.value().unread));
    }
  }

  void tick_later() {
    timers_.after(client::receiver_tick, guarded([this] {
                    tick_later();
                    step(client::ReceiverTick{});
                  }));
  }

  /// It may destroy this connection, and so may `report`.
  void step(const client::ReceiverInput& input) {
    auto effects = machine_.step(input, timers_.now());
    if (!effects.send.empty()) {
      socket_->send(std::exchange(effects.send, {}));
    }
    is_finished_ = is_finished_ || effects.finished;
    if (has_news(effects)) {
      report(std::move(effects));
    }
  }

  void report(client::ReceiverEffects effects) const {
    const auto on_effects = on_effects_;
    (*on_effects)(std::move(effects));
  }

  Timers& timers_;
  client::StreamReceiverMachine machine_;
  std::shared_ptr<OnEffects> on_effects_;
  std::shared_ptr<SimSocket> socket_;
  bool is_finished_ = false;
  std::shared_ptr<int> alive_ = std::make_shared<int>();
  DataLease lease_;  ///< Last, because opening it may call `on_opened`.
};

class SimFetchPort final : public client::FetchPort {
 public:
  SimFetchPort(Timers& timers, SimPool& pool, std::vector<AddressRange> subnets, AskSession ask)
      : timers_(timers), pool_(pool), subnets_(std::move(subnets)), ask_(std::move(ask)) {}

  [[nodiscard]] Instant now() const override { return timers_.now(); }
  [[nodiscard]] std::vector<AddressRange> subnets() const override { return subnets_; }
  void park(link::ParkingWish wish) override { pool_.want(std::move(wish)); }

  Handle after(Millis delay, std::function<void()> task) override {
    auto handle = std::make_shared<std::function<void()>>(std::move(task));
    timers_.after(delay, [weak = std::weak_ptr(handle)] {
      if (const auto wanted = weak.lock()) {
        (*wanted)();
      }
    });
    return handle;
  }

  void ask(client::Question question, OnAnswer on_answer, Millis budget) override {
    const auto settle = [waiting = std::make_shared<OnAnswer>(std::move(on_answer))](
                            Result<client::Answer> answer) {
      if (const auto first = std::exchange(*waiting, nullptr)) {
        first(std::move(answer));
      }
    };
    timers_.after(budget, [settle] { settle(Error{ErrorCode::timed_out, "no answer in time"}); });
    ask_(std::move(question), settle);
  }

  Handle probe(link::DataRequest request, OnProbed on_probed) override {
    auto held = std::make_shared<std::pair<DataLease, Handle>>();
    held->first = pool_.open(std::move(request), [this, &timer = held->second,
                                                  on_probed](const Result<OpenedData>& opened) {
      const auto round_trip = opened ? std::optional(opened.value().round_trip) : std::nullopt;
      timer = after({}, [on_probed, round_trip] { on_probed(round_trip); });
    });
    return held;
  }

  std::unique_ptr<client::DataConnection> connect(
      link::DataRequest request, client::StreamPlan plan,
      client::DataConnection::OnEffects on_effects) override {
    return std::make_unique<SimConnection>(timers_, pool_, std::move(request), std::move(plan),
                                           std::move(on_effects));
  }

 private:
  Timers& timers_;
  SimPool& pool_;
  std::vector<AddressRange> subnets_;
  AskSession ask_;
};

}  // namespace

std::shared_ptr<client::FetchPort> sim_fetch_port(Timers& timers, SimPool& pool,
                                                  std::vector<AddressRange> subnets,
                                                  AskSession ask_session) {
  return std::make_shared<SimFetchPort>(timers, pool, std::move(subnets), std::move(ask_session));
}

}  // namespace hearth::sim
