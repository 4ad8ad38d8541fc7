#include "sim/run/record.hpp"

#include "sim/run/load_watch.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace hearth::sim {

namespace {

using namespace std::chrono_literals;
using WaitKind = drill::Wait::Kind;

Millis ms(Instant::duration time) {
  return std::chrono::duration_cast<Millis>(time);
}

}  // namespace

void Record::attach(World& world) {
  world_ = &world;
  scene_ = std::make_unique<Scene>(world);
  checkers_ = make_checkers(*scene_);
  presence_ = std::make_unique<PresenceWatch>(world);
  for (const auto& node : world.nodes()) {
    if (node->spec().role == drill::Role::home) {
      media_changed(*node);
    }
  }
  world.network().tap = [this](HostId from, HostId to, BytesView bytes) {
    tell(&Checker::crossed, from, to, bytes);
  };
  every_second();
}

void Record::every_second() {
  tell(&Checker::second_passed);
  world_->engine().befall(1s, [this] { every_second(); });
}

/// Checkers are told before the scene changes.
template <class... Parameters, class... Arguments>
void Record::tell(void (Checker::*heard)(Parameters...), Arguments&&... arguments) {
  for (const auto& checker : checkers_) {
    (checker.get()->*heard)(arguments...);
  }
}

void Record::media_changed(SimNode& home) {
  tell(&Checker::media_changed, home);
}

void Record::begin(Instant zero, const drill::FaultPlan& method, drill::Tolerance tolerance) {
  scene_->zero = zero;
  scene_->method = method;
  scene_->tolerance = tolerance;
  forget_windows();  // how long a world took to come up is no part of its steady state
  presence_->begin();
}

void Record::forget_windows() {
  meter_.clear();
  meter_.restart_waits(now());
}

void Record::leapt(Millis by) {
  scene_->zero += by;
  scene_->accounts.leapt(now());
  presence_->leapt();
  meter_.users().leapt(by);
  forget_windows();
}

void Record::look_at_presence() {
  presence_->look();
  if (const auto age = presence_->age_p99()) {
    meter_.saw_presence_age(now(), *age);
  }
}

void Record::finish() {
  tell(&Checker::finished);
}

void Record::note(const NodeId& node, std::string_view kind, std::uint64_t number) {
  ++counters_[std::string(kind)];
  world_->trace().note(now(), scene_->name_of(node), "person", kind, number,
                       [number] { return std::to_string(number); });
}

void Record::note(const NodeId& node, std::string_view kind, ErrorCode error) {
  ++counters_[std::string(kind)];
  world_->trace().note(
      now(), scene_->name_of(node), "person", kind, static_cast<std::uint64_t>(error),
      [error] { return error == ErrorCode::none ? "" : std::string(hearth::name_of(error)); });
}

bool Record::is_entitled(const NodeId& client, const NodeId& home) const {
  return scene_->are_of_one_household(client, home) && !scene_->is_revoked(client);
}

std::uint64_t Record::number_of(const NodeId& node) {
  return numbers_.try_emplace(node, numbers_.size()).first->second;
}

drill::Wait Record::wait_of(const Playback& playback) {
  return {playback.plays ? WaitKind::gap : WaitKind::opening, number_of(playback.start.client),
          playback.start.playback};
}

// ---- pages ----

void Record::page_requested(const NodeId& client, const NodeId& home) {
  if (is_entitled(client, home)) {
    meter_.began({WaitKind::page, number_of(client), number_of(home)}, now());
  }
}

void Record::asked_page(const NodeId& client, const NodeId& home, ErrorCode outcome, Millis took) {
  tell(&Checker::asked_page, client, home, outcome, took);
  const bool came = outcome == ErrorCode::none;
  const drill::Wait wait{WaitKind::page, number_of(client), number_of(home)};
  if (!is_entitled(client, home)) {
    // The winner of a feud keeps its access although its revocation was requested.
    if (came && scene_->are_of_one_household(client, home)) {
      meter_.ended(wait, now(), took);
    } else {
      meter_.dropped(wait);
    }
    note(client, came ? "page of others" : "turned away", outcome);
    return;
  }
  note(client, came ? "page" : "no page", static_cast<std::uint64_t>(took.count()));
  meter_.ended(wait, now(), came ? std::optional(took) : std::nullopt);
  pages_by_pair_[{client, home}] = outcome;
  if (!came) {
    to_retry_.emplace(client, home);
  }
}

void Record::page_shown(const NodeId& client, const NodeId& home, const home::ItemsPage& page) {
  tell(&Checker::page_shown, client, home, page);
  if (!scene_->are_of_one_household(client, home)) {
    note(client, "shared page", page.items.size());
  }
}

void Record::browser_answered(const Checker::BrowserAnswer& answer) {
  tell(&Checker::browser_answered, answer);
}

// ---- streams ----

void Record::playback_asked(const PlaybackStart& start) {
  tell(&Checker::playback_asked, start);
  scene_->playing[start.playback] = {start, start.offset, false, {}, now()};
  playbacks_by_client_[start.client].push_back(start.playback);
  note(start.client, "play", start.offset);
  if (is_entitled(start.client, start.home)) {
    meter_.began(wait_of(scene_->playing.at(start.playback)), now());
  }
}

void Record::playback_began(PlaybackId playback, Millis took) {
  tell(&Checker::playback_began, playback, took);
  auto& one = scene_->playing.at(playback);
  one.began = true;
  begun_.insert(playback);
  note(one.start.client, "first byte", static_cast<std::uint64_t>(took.count()));
  if (!scene_->are_of_one_household(one.start.client, one.start.home)) {
    ++counters_["first byte of others"];
  }
}

void Record::player_started(PlaybackId playback, Millis took) {
  tell(&Checker::player_started, playback, took);
  auto& one = scene_->playing.at(playback);
  note(one.start.client, "player starts", static_cast<std::uint64_t>(took.count()));
  if (scene_->are_of_one_household(one.start.client, one.start.home)) {
    meter_.ended(wait_of(one), now(), took);
  }
  one.plays = true;
}

void Record::bytes_played(PlaybackId playback, const ItemVersion& version, std::uint64_t offset,
                          BytesView bytes) {
  tell(&Checker::bytes_played, playback, version, offset, bytes);
  scene_->playing.at(playback).offset = offset + bytes.size();
  counters_["bytes played"] += bytes.size();
}

void Record::playback_broke(PlaybackId playback, const Error& error) {
  tell(&Checker::playback_broke, playback, error);
  auto& one = scene_->playing.at(playback);
  note(one.start.client, "stream broke", error.code);
  const bool is_own = scene_->are_of_one_household(one.start.client, one.start.home);
  if (is_own && one.began && !one.broken_since) {  // else it may have ended with a share
    one.broken_since = now();
    ++breaks_;
    if (one.plays && is_entitled(one.start.client, one.start.home)) {
      meter_.began(wait_of(one), now());
    }
  }
}

void Record::playback_resumed(PlaybackId playback, Millis gap) {
  tell(&Checker::playback_resumed, playback, gap);
  auto& one = scene_->playing.at(playback);
  note(one.start.client, "stream goes on", static_cast<std::uint64_t>(gap.count()));
  if (std::exchange(one.broken_since, std::nullopt)) {
    ++resumes_;
    if (one.plays) {
      meter_.ended(wait_of(one), now(), gap);
    }
  }
}

void Record::player_went_on(PlaybackId playback, bool waited) {
  tell(&Checker::player_went_on, playback, waited);
  meter_.player_stepped(now(), waited);
  if (const auto found = scene_->playing.find(playback); waited && found != scene_->playing.end()) {
    const auto& client = found->second.start.client;
    note(client, "player runs short", found->second.offset);
    if (!scene_->is_revoked(client)) {
      meter_.stream_starved(playback, now());
    }
  }
}

void Record::playback_ended(PlaybackId playback) {
  tell(&Checker::playback_ended, playback);
  const auto& one = scene_->playing.at(playback);
  note(one.start.client, "stream ends", one.offset);
  meter_.stream_completed(playback, now());
  scene_->playing.erase(playback);
}

void Record::playback_failed(PlaybackId playback, const Error& error) {
  tell(&Checker::playback_failed, playback, error);
  const auto& one = scene_->playing.at(playback);
  note(one.start.client, "stream fails", error.code);
  if (is_entitled(one.start.client, one.start.home)) {
    meter_.ended(wait_of(one), now(), std::nullopt);
    to_retry_.emplace(one.start.client, one.start.home);
  } else {  // A stream that ends with its client's access has run as far as it should.
    meter_.dropped(wait_of(one));
    meter_.stream_completed(playback, now());
  }
  scene_->playing.erase(playback);
}

// ---- account commands ----

void Record::command_sent(const NodeId& client, const client::AccountCommand& command) {
  tell(&Checker::command_sent, client, command);
  note(client, "command", command.id);
  meter_.began({WaitKind::command, number_of(client), command.id}, now());
  const auto& founder = scene_->founder_of(client);
  scene_->accounts.sent(client, founder, command, now());
  scene_->shares.sent(founder, command, now());
}

void Record::command_answered(const NodeId& client, const client::AccountAnswer& answer) {
  tell(&Checker::command_answered, client, answer);
  note(client, answer.answer ? "done" : "refused", answer.id);
  scene_->shares.answered(answer, now());
  if (const auto took = scene_->accounts.answered(answer, now())) {
    meter_.ended({WaitKind::command, number_of(client), answer.id}, now(), ms(*took));
  }
}

// ---- nodes ----

void Record::node_died(const NodeId& node) {
  tell(&Checker::node_died, node);
  for (const auto playback : std::exchange(playbacks_by_client_[node], {})) {
    scene_->playing.erase(playback);
  }
  scene_->accounts.forget_waiting(node);
  meter_.drop_client(number_of(node));
  std::erase_if(retrying_, [&node](const Pair& pair) { return pair.first == node; });
}

void Record::node_failed(const std::string& node, const Error& why) {
  tell(&Checker::node_failed, node, why);
  ++failures_;
}

// ---- users ----

drill::Users Record::users() const {
  return meter_.users_at(now()).sum(now(), zero(), [this](std::uint64_t number) {
    const auto has_it = [number](const auto& each) { return each.second == number; };
    return scene_->name_of(std::ranges::find_if(numbers_, has_it)->first);
  });
}

std::vector<std::pair<NodeId, NodeId>> Record::take_retries() {
  std::vector<Pair> due;
  for (const auto& pair : std::exchange(to_retry_, {})) {
    const auto user = number_of(pair.first);
    if (!is_entitled(pair.first, pair.second)) {
      meter_.users().excuse(user);
    } else if (meter_.users().awaits(user, number_of(pair.second)) &&
               retrying_.insert(pair).second) {
      due.push_back(pair);
    }
  }
  return due;
}

void Record::retried(const NodeId& client, const NodeId& home, bool is_served) {
  retrying_.erase({client, home});
  if (is_served) {
    meter_.users().served(number_of(client), number_of(home), now());
  } else {
    to_retry_.emplace(client, home);
  }
}

// ---- probes ----

drill::Reading Record::read(std::string_view name, std::optional<Millis> window) {
  if (name == "directory.acked_lost") {
    return drill::Reading::of_total(static_cast<double>(scene_->accounts.lost().size()));
  }
  if (name == "error.lines") {
    return drill::Reading::of_total(static_cast<double>(failures_));
  }
  if (name == "home.attached_ratio") {
    const auto homes = std::max<std::size_t>(world_->nodes(drill::Role::home).size(), 1);
    return drill::Reading::of_total(
        1 - (static_cast<double>(homes_short_of(1, *scene_)) / static_cast<double>(homes)));
  }
  return meter_.read(name, now(), window);
}

bool Record::all_have_pages() const {
  const auto has = [this](const NodeId& client, const NodeId& home) {
    const auto found = pages_by_pair_.find({client, home});
    return found != pages_by_pair_.end() && found->second == ErrorCode::none;
  };
  for (const auto& household : world_->households()) {
    for (const auto* client : household.clients) {
      for (const auto* home : household.homes) {
        if (!scene_->is_revoked(client->id()) && !has(client->id(), home->id())) {
          return false;
        }
      }
    }
  }
  return true;
}

std::optional<double> Record::resumed_ratio() const {
  if (breaks_ == 0) {
    return std::nullopt;
  }
  return static_cast<double>(std::min(resumes_, breaks_)) / static_cast<double>(breaks_);
}

std::vector<std::string> Record::waiting() const {
  std::vector<std::string> who;
  for (const auto& node : world_->nodes()) {
    if (!node->up()) {
      who.push_back(fmt::format("{} to be started: it is down", node->name()));
    }
  }
  for (const auto& [pair, page] : pages_by_pair_) {
    if (page != ErrorCode::none && !scene_->is_revoked(pair.first)) {
      who.push_back(fmt::format("{} for a page of {}: {}", scene_->name_of(pair.first),
                                scene_->name_of(pair.second), hearth::name_of(page)));
    }
  }
  for (const auto& [playback, one] : scene_->playing) {
    if (one.broken_since && !scene_->is_revoked(one.start.client)) {
      who.push_back(fmt::format("{} for a stream of {} to go on from byte {}",
                                scene_->name_of(one.start.client), scene_->name_of(one.start.home),
                                one.offset));
    }
  }
  for (const auto& command : scene_->accounts.waiting()) {
    who.push_back(command);
  }
  return who;
}

}  // namespace hearth::sim
