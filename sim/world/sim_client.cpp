#include "sim/world/sim_client.hpp"

#include "messages/home/library_question.hpp"
#include "sim/world/player.hpp"
#include "sim/world/sim_door.hpp"
#include "sim/world/sim_fetch_port.hpp"

#include <utility>

namespace hearth::sim {

namespace {

constexpr std::uint32_t page_items = 50;

}  // namespace

SimClient::SimClient(Network& network, Timers& timers, HostId host, NodeId self, Observer& observer)
    : network_(network),
      timers_(timers),
      host_(host),
      self_(self),
      observer_(observer),
      pool_(std::make_unique<SimPool>(network, timers, host, Role::client)),
      paths_(paths_context()) {}

SimClient::~SimClient() {
  pool_.reset();  // Otherwise the end of each stream would make it dial.
}

void SimClient::on_answer(client::UiAnswer answer) {
  if (auto* wish =
          answer.answer ? std::get_if<link::ParkingWish>(&answer.answer.value()) : nullptr) {
    pool_->want(std::move(*wish));
    return;
  }
  const auto found = waiting_.find(answer.id);
  if (found != waiting_.end()) {
    const auto on_answer = std::move(found->second);
    waiting_.erase(found);
    on_answer(std::move(answer.answer));
  }
}

void SimClient::on_answer(const client::AccountAnswer& answer) {
  if (const auto asker = unobserved_.extract(answer.id)) {
    asker.mapped()(answer);
  } else {
    observer_.command_answered(self_, answer);
  }
}

void SimClient::ask(client::Question question, OnAnswer on_answer) {
  if (const auto* request = std::get_if<client::AskHome>(&question)) {
    asked_at_[request->home] = timers_.now();
    paths_.of(request->home)->used();
  } else if (const auto* plan = std::get_if<client::PlanStream>(&question)) {
    asked_at_[plan->home] = timers_.now();
  }
  const auto id = ++question_last_;
  waiting_.emplace(id, std::move(on_answer));
  session({id, std::move(question)});
}

/// A client without an address in a LAN has direct paths turned off.
client::HomePaths::Context SimClient::paths_context() {
  const auto subnets = subnets_of(network_, host_);
  return {sim_fetch_port(timers_, *pool_, subnets, std::bind_front(&SimClient::ask, this)),
          !subnets.empty()};
}

void SimClient::browse(const NodeId& home) {
  client::AskHome question{home, home::BrowseItems{{}, {}, page_items}};
  ask(std::move(question),
      [this, home, asked = timers_.now()](const Result<client::Answer>& answer) {
        tell_page(home, answer);
        observer_.asked_page(self_, home, answer ? ErrorCode::none : answer.error().code,
                             std::chrono::duration_cast<Millis>(timers_.now() - asked));
      });
}

void SimClient::look(const client::AskHome& question) {
  ask(question, [this, home = question.home](const Result<client::Answer>& answer) {
    tell_page(home, answer);
  });
}

void SimClient::tell_page(const NodeId& home, const Result<client::Answer>& answer) {
  const auto* page = answer ? std::get_if<home::ItemsPage>(&answer.value()) : nullptr;
  if (page != nullptr) {
    observer_.page_shown(self_, home, *page);
  }
}

void SimClient::send(const client::AccountCommand& command, OnAccountAnswer on_answer) {
  if (on_answer) {
    unobserved_.emplace(command.id, std::move(on_answer));
  } else {
    observer_.command_sent(self_, command);
  }
  manager(command);
}

void SimClient::play(PlaybackId playback, const NodeId& home, const ItemId& item,
                     std::uint64_t offset, double rate) {
  const auto paths = paths_.of(home);
  paths->used();
  const auto ended = [this, playback] {
    timers_.after(std::chrono::nanoseconds(0), [this, alive = std::weak_ptr(alive_), playback] {
      if (!alive.expired()) {
        players_.erase(playback);
      }
    });
  };
  players_.emplace(playback, std::make_unique<Player>(
                                 paths, observer_,
                                 PlaybackStart{playback, self_, home, item, offset}, rate, ended));
}

}  // namespace hearth::sim
