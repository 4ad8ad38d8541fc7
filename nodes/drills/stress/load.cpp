#include "nodes/drills/stress/load.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace hearth::stress {
namespace {

/// At most 200 homes and 100 clients start in a second.
constexpr Millis load_tick{100};
constexpr unsigned homes_per_tick = 20;
constexpr Millis client_spacing{10};
/// Below the 64 handshakes that a server takes from one address at a time.
constexpr std::uint32_t starting_max = 32;

}  // namespace

Load::Load(const LoadContext& context, Households households)
    : context_(context), households_(std::move(households)) {
  tick();
}

bool Load::is_throttled() const {
  return std::any_of(setups_.begin(), setups_.end(),
                     [](const auto& entry) { return entry.second.is_throttled(); });
}

void Load::tick() {
  timer_ = context_.loop.after(load_tick, [this, due = http::EventLoop::now() + load_tick] {
    // The homes run on the actors' thread, which can be far behind while this one is on time.
    context_.host.await_actors([&lag_max = context_.tally.lag_max, due] {
      lag_max = std::max(lag_max, std::chrono::duration_cast<Millis>(http::EventLoop::now() - due));
    });
    tick();
  });
  for (unsigned i = 0; i < homes_per_tick && starting_ < starting_max && !failure_ &&
                       homes_.size() < context_.plan.homes;
       ++i) {
    set_up_home(static_cast<std::uint32_t>(homes_.size()));
  }
  if (churn_began_) {
    churn();
  }
}

void Load::set_up_home(std::uint32_t number) {
  ++starting_;
  homes_.emplace_back(context_, households_.home_device(number),
                      [this](ErrorCode error) { on_home_started(error); });
  const auto done = [this, number](const Result<void>& enrolled) {
    if (enrolled) {
      homes_[number].start();
    } else {
      const auto code = enrolled.error().code;
      failure_ = Error{code, fmt::format("cannot set up the account of home {} ({}): {}",
                                         number + 1, name_of(code), explanation_of(code))};
    }
    setups_.erase(number);
  };
  setups_.try_emplace(number, context_, households_.owner_device(number),
                      households_.wishes(number), done);
}

/// The setup gives up when a whole window of homes has failed, since the rest would fail as slowly.
void Load::on_home_started(ErrorCode error) {
  --starting_;
  const auto& tally = context_.tally;
  if (error != ErrorCode::none && !churn_began_ &&
      tally.attach.error_count() >= std::min(starting_max, context_.plan.homes)) {
    failure_ = Error{ErrorCode::unreachable,
                     fmt::format("only {} of {} homes could attach ({}): check that the "
                                 "super-peers are ready and have room, or lower --homes",
                                 tally.homes_attached, context_.plan.homes, name_of(error))};
  }
}

void Load::start_clients() {
  const auto& plan = context_.plan;
  for (std::uint32_t number = 0; number < plan.clients; ++number) {
    clients_.emplace_back(context_, households_.client_device(number),
                          households_.home_device(number % plan.homes).identity.id,
                          client_spacing * number);
  }
  churn_began_ = http::EventLoop::now();
}

/// Only homes without clients restart, so that every error of a client is the servers' doing.
void Load::churn() {
  const auto& plan = context_.plan;
  if (plan.clients >= plan.homes) {
    return;
  }
  const auto elapsed = std::chrono::duration_cast<Millis>(http::EventLoop::now() - *churn_began_);
  const auto due = static_cast<std::uint64_t>(elapsed.count()) * plan.churn / 60'000;
  for (; churned_ < due; ++churned_) {
    auto& home = homes_[plan.clients + churned_ % (plan.homes - plan.clients)];
    if (starting_ < starting_max && !home.is_starting()) {
      ++starting_;
      home.start();
    }
  }
}

void Load::wind_down() {
  timer_.reset();
  starting_ -= static_cast<std::uint32_t>(setups_.size());
  setups_.clear();
  for (auto& client : clients_) {
    client.wind_down();
  }
}

bool Load::is_busy() const {
  return (churn_began_ && starting_ > 0) ||
         std::any_of(clients_.begin(), clients_.end(),
                     [](const LightClient& client) { return client.is_busy(); });
}

}  // namespace hearth::stress
