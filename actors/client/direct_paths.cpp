#include "actors/client/direct_paths.hpp"

#include <algorithm>
#include <utility>

namespace hearth::client {

namespace {

/// How long a home may take to list its direct addresses: the gateway's usual timeout.
constexpr Millis addresses_budget{15'000};
/// A longer gap between two pieces of media is a pause, which says nothing about the rate.
constexpr Millis rate_gap_max{2000};
/// A moving average of throughput halves its totals whenever they cover more seconds than this.
constexpr double rate_window_s = 4;

std::size_t index_of(const StreamRoute& route) {
  return static_cast<std::size_t>(route.direct ? route.direct->kind : home::PathKind::relay);
}

}  // namespace

HomePaths::HomePaths(Context context, const NodeId& home)
    : context_(std::move(context)), home_(home), choice_(context_.is_allowed) {}

void HomePaths::used() {
  const auto now = port().now();
  const bool was_idle = !choice_.is_in_use(now);
  choice_.used(now);
  if (was_idle && context_.is_allowed) {
    choice_.set_subnets(port().subnets(), now);
    advance();
  }
}

void HomePaths::route(StreamPlan& plan) {
  used();
  choice_.route(plan, port().now());
  ++context_.counts->streams.at(index_of(plan.route));
  advance();
}

void HomePaths::received(const StreamRoute& route, std::uint64_t bytes, Instant::duration gap) {
  used();
  context_.counts->bytes.at(index_of(route)) += bytes;
  if (gap > rate_gap_max) {
    return;
  }
  auto& rate = rates_.at(index_of(route));
  const auto now = port().now();
  if (now - rate.at >= PathChoice::memory) {
    rate = {};
  }
  const double weight = rate.seconds > rate_window_s ? 0.5 : 1;
  rate = {rate.bytes * weight + static_cast<double>(bytes),
          rate.seconds * weight + std::chrono::duration<double>(gap).count(), now};
}

/// Returns the recent bytes a second on `path`, or else on the path used last, or else nothing.
std::optional<std::uint64_t> HomePaths::rate_on(home::PathKind path) const {
  const auto is_recent = [now = port().now()](const Rate& rate) {
    return rate.seconds > 0 && now - rate.at < PathChoice::memory;
  };
  const auto& own = rates_.at(static_cast<std::size_t>(path));
  const auto& rate =
      is_recent(own) ? own
                     : *std::max_element(rates_.begin(), rates_.end(),
                                         [](const auto& a, const auto& b) { return a.at < b.at; });
  return is_recent(rate) ? std::optional(static_cast<std::uint64_t>(rate.bytes / rate.seconds))
                         : std::nullopt;
}

void HomePaths::broke(const StreamRoute& route, const StreamBroken& broken) {
  choice_.broke(route, broken, port().now());
  advance();
}

void HomePaths::was_slow(const StreamRoute& route, std::uint64_t bytes_per_s) {
  choice_.was_slow(route, bytes_per_s, port().now());
  advance();
}

void HomePaths::show(OnView reply) {
  waiting_.push_back(std::move(reply));
  choice_.refresh(port().now());
  advance();
}

bool HomePaths::is_unknown() const {
  return waiting_.empty() && !choice_.view(port().now());
}

void HomePaths::advance() {
  const auto now = port().now();
  auto orders = choice_.advance(now);
  if (orders.park_at) {
    port().park({home_, std::move(*orders.park_at), false, link::ParkingWish::Path::direct});
  }
  for (auto& order : orders.probes) {
    probe(std::move(order));
  }
  if (orders.asks) {
    ask();
  }
  if (const auto wake = choice_.wake_at(now); wake && (!timer_at_ || *wake < *timer_at_)) {
    timer_at_ = wake;
    timer_ = port().after(std::chrono::ceil<Millis>(*wake - now), [weak = weak_from_this()] {
      if (const auto self = weak.lock()) {
        self->timer_at_.reset();
        self->advance();
      }
    });
  }
  if (auto view = waiting_.empty() || !choice_.is_settled() ? std::nullopt : choice_.view(now)) {
    view->bytes_per_s = rate_on(view->path);
    for (const auto& reply : std::exchange(waiting_, {})) {
      reply(*view);
    }
  }
}

void HomePaths::ask() {
  port().ask(
      AskAddresses{home_},
      [weak = weak_from_this()](const Result<Answer>& answer) {
        if (const auto self = weak.lock()) {
          self->on_listed(answer);
        }
      },
      addresses_budget);
}

void HomePaths::on_listed(const Result<Answer>& answer) {
  const auto now = port().now();
  const auto* listed = answer ? std::get_if<HomeAddresses>(&answer.value()) : nullptr;
  if (listed != nullptr) {
    choice_.set_subnets(port().subnets(), now);
    choice_.listed(*listed, now);
  } else {
    choice_.listed(std::nullopt, now);
    for (const auto& reply : std::exchange(waiting_, {})) {
      reply(answer ? Error{ErrorCode::message_malformed, "the home answered something else"}
                   : answer.error());
    }
  }
  advance();
}

void HomePaths::probe(PathProbe order) {
  probes_[order.id] =
      port().probe({std::move(order.place), home_, std::nullopt, limits::stream_silence_max},
                   [weak = weak_from_this(),
                    id = order.id](std::optional<std::chrono::microseconds> round_trip) {
                     if (const auto self = weak.lock()) {
                       self->on_probed(id, round_trip);
                     }
                   });
}

void HomePaths::on_probed(std::uint64_t id, std::optional<std::chrono::microseconds> round_trip) {
  probes_.erase(id);
  choice_.probed(id, round_trip, port().now());
  advance();
}

std::shared_ptr<HomePaths> DirectPaths::of(const NodeId& home) {
  if (const auto found = homes_.find(home); found != homes_.end()) {
    return found->second;
  }
  // Requests may name any home id, so from this many homes on, drop idle ones that never answered.
  static constexpr std::size_t kept_anyway = 16;
  if (homes_.size() >= kept_anyway) {
    std::erase_if(homes_, [](const auto& entry) {
      return entry.second.use_count() == 1 && entry.second->is_unknown();
    });
  }
  return homes_[home] = std::make_shared<HomePaths>(context_, home);
}

}  // namespace hearth::client
