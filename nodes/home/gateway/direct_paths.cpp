#include "nodes/home/gateway/direct_paths.hpp"

#include "nodes/common/link/local_subnets.hpp"
#include "nodes/common/support/monitoring/metrics.hpp"
#include "nodes/home/api/path_route.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace hearth::gateway {

namespace {

/// A longer gap between two pieces of media is a pause, which says nothing about the rate.
constexpr Millis rate_gap_max{2000};
/// The weight of what was measured halves each time that it covers so many seconds.
constexpr double rate_window_s = 4;

std::size_t index_of(const client::StreamRoute& route) {
  return static_cast<std::size_t>(route.direct ? route.direct->kind : home::PathKind::relay);
}

}  // namespace

HomePaths::HomePaths(Context context, const NodeId& home)
    : context_(std::move(context)), home_(home), choice_(context_.is_allowed) {}

HomePaths::~HomePaths() {
  for (const auto& [id, job] : probes_) {
    context_.pool.forget(job);
  }
}

void HomePaths::used() {
  const auto now = http::EventLoop::now();
  const bool was_idle = !choice_.is_in_use(now);
  choice_.used(now);
  if (was_idle && context_.is_allowed) {
    choice_.set_subnets(local_subnets(), now);
    advance();
  }
}

void HomePaths::route(client::StreamPlan& plan) {
  used();
  choice_.route(plan, http::EventLoop::now());
  ++context_.counts->streams.at(index_of(plan.route));
  advance();
}

void HomePaths::received(const client::StreamRoute& route, std::uint64_t bytes,
                         Instant::duration gap) {
  used();
  context_.counts->bytes.at(index_of(route)) += bytes;
  if (gap > rate_gap_max) {
    return;
  }
  auto& rate = rates_.at(index_of(route));
  const auto now = http::EventLoop::now();
  if (now - rate.at >= client::PathChoice::memory) {
    rate = {};
  }
  const double weight = rate.seconds > rate_window_s ? 0.5 : 1;
  rate = {rate.bytes * weight + static_cast<double>(bytes),
          rate.seconds * weight + std::chrono::duration<double>(gap).count(), now};
}

/// That of another path if no stream has taken `path` lately.
std::optional<std::uint64_t> HomePaths::rate_on(home::PathKind path) const {
  const auto is_recent = [now = http::EventLoop::now()](const Rate& rate) {
    return rate.seconds > 0 && now - rate.at < client::PathChoice::memory;
  };
  const auto& own = rates_.at(static_cast<std::size_t>(path));
  const auto& rate =
      is_recent(own) ? own
                     : *std::max_element(rates_.begin(), rates_.end(),
                                         [](const auto& a, const auto& b) { return a.at < b.at; });
  return is_recent(rate) ? std::optional(static_cast<std::uint64_t>(rate.bytes / rate.seconds))
                         : std::nullopt;
}

void HomePaths::broke(const client::StreamRoute& route, const client::StreamBroken& broken) {
  choice_.broke(route, broken, http::EventLoop::now());
  advance();
}

void HomePaths::was_slow(const client::StreamRoute& route, std::uint64_t bytes_per_s) {
  choice_.was_slow(route, bytes_per_s, http::EventLoop::now());
  advance();
}

void HomePaths::show(media::Reply<client::PathView> reply) {
  waiting_.push_back(std::move(reply));
  choice_.refresh(http::EventLoop::now());
  advance();
}

bool HomePaths::is_unknown() const {
  return waiting_.empty() && !choice_.view(http::EventLoop::now());
}

void HomePaths::advance() {
  const auto now = http::EventLoop::now();
  auto orders = choice_.advance(now);
  if (orders.park_at) {
    context_.pool.want({home_, std::move(*orders.park_at), false, link::ParkingWish::Path::direct});
  }
  for (auto& order : orders.probes) {
    probe(std::move(order));
  }
  if (orders.asks) {
    ask();
  }
  if (const auto wake = choice_.wake_at(now); wake && (!timer_at_ || *wake < *timer_at_)) {
    timer_at_ = wake;
    timer_ = context_.loop.after(std::chrono::ceil<Millis>(*wake - now), [weak = weak_from_this()] {
      if (const auto self = weak.lock()) {
        self->timer_at_.reset();
        self->advance();
      }
    });
  }
  if (auto view = waiting_.empty() || !choice_.is_settled() ? std::nullopt : choice_.view(now)) {
    view->bytes_per_s = rate_on(view->path);
    context_.loop.post([replies = std::exchange(waiting_, {}), shown = *view] {
      for (const auto& reply : replies) {
        reply(shown);
      }
    });
  }
}

void HomePaths::ask() {
  context_.library.ask(client::AskAddresses{home_},
                       [weak = weak_from_this()](const Result<client::Answer>& answer) {
                         if (const auto self = weak.lock()) {
                           self->on_listed(answer);
                         }
                       });
}

void HomePaths::on_listed(const Result<client::Answer>& answer) {
  const auto now = http::EventLoop::now();
  const auto* listed = answer ? std::get_if<client::HomeAddresses>(&answer.value()) : nullptr;
  if (listed != nullptr) {
    choice_.set_subnets(local_subnets(), now);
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

void HomePaths::probe(client::PathProbe order) {
  probes_[order.id] = context_.pool.open(
      {std::move(order.place), home_, std::nullopt, limits::stream_silence_max},
      [&loop = context_.loop, weak = weak_from_this(), id = order.id](Result<OpenedData> opened) {
        const auto round_trip = opened ? std::optional(opened.value().round_trip) : std::nullopt;
        loop.post([weak, id, round_trip] {
          if (const auto self = weak.lock()) {
            self->on_probed(id, round_trip);
          }
        });
      });
}

void HomePaths::on_probed(std::uint64_t id, std::optional<std::chrono::microseconds> round_trip) {
  context_.pool.forget(probes_.extract(id).mapped());
  choice_.probed(id, round_trip, http::EventLoop::now());
  advance();
}

std::shared_ptr<HomePaths> DirectPaths::of(const NodeId& home) {
  if (const auto found = homes_.find(home); found != homes_.end()) {
    return found->second;
  }
  // Requests may name any id, so those that have never answered must not pile up.
  static constexpr std::size_t kept_anyway = 16;
  if (homes_.size() >= kept_anyway) {
    std::erase_if(homes_, [](const auto& entry) {
      return entry.second.use_count() == 1 && entry.second->is_unknown();
    });
  }
  return homes_[home] = std::make_shared<HomePaths>(context_, home);
}

void DirectPaths::show(Metrics& metrics) const {
  for (std::size_t kind = 0; kind < PathCounts::kinds; ++kind) {
    const Metrics::Labels labels{
        {"path", std::string(path_name(static_cast<home::PathKind>(kind)))}};
    metrics.set_counter("hearth_path_streams_total", labels,
                        static_cast<double>(context_.counts->streams.at(kind).load()));
    metrics.set_counter("hearth_path_bytes_total", labels,
                        static_cast<double>(context_.counts->bytes.at(kind).load()));
  }
}

}  // namespace hearth::gateway
