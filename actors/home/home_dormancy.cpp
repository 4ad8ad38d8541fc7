// HomeMachine: when it stops following its account, and when it begins again.

#include "actors/home/home_machine.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace hearth::home {

namespace {

/// The offline grace counts from the last refresh, so a refresh comes after a small part of it.
constexpr int refreshes_per_grace = 24;
constexpr Millis refresh_period_max = std::chrono::hours(1);
/// A home with a shorter period stays awake.
constexpr Millis refresh_period_min = std::chrono::minutes(5);

}  // namespace

HomeEffects HomeMachine::step(const AccountChanging& /*input*/, Instant now) {
  HomeEffects effects;
  dormancy_.expect_news(now);
  wake(now, effects);
  return effects;
}

void HomeMachine::stay_awake(Instant now, HomeEffects& effects) {
  dormancy_.use(now);
  wake(now, effects);
}

void HomeMachine::wake(Instant now, HomeEffects& effects) {
  if (dormancy_.is_dormant()) {
    dormancy_.wake(now);
    devices_due_ = now;
    for (auto& [grantee, followed] : followed_) {
      followed.due = now;
    }
    ask_directory(now, effects);
    wake_within(tick_busy, now, effects);
  }
  const Idle idle{dormancy_.is_unused(now) && !config_.nodes.nodes.empty(), false};
  if (std::exchange(idle_told_, idle) != idle) {
    effects.link.emplace_back(idle);
  }
}

/// Only then does the home hear of changes to its account while it has no directory.
bool HomeMachine::can_be_woken() const {
  return std::ranges::any_of(attached_, [this](const auto& each) {
    const auto peer = super_peers_up_.find(each.first);
    return peer != super_peers_up_.end() && (peer->second.features & link::feature_idle) != 0;
  });
}

void HomeMachine::review_dormancy(Instant now, HomeEffects& effects) {
  if (!sessions_.all().empty() || direct_.is_waiting()) {
    dormancy_.use(now);
  }
  if (!can_be_woken()) {
    dormancy_.expect_news(now);
  } else if (dormancy_.is_dormant() && now < std::min(devices_due_, certificate_due_)) {
    return;
  }
  wake(now, effects);
  const bool are_known = are_guests_known(now);
  if (const auto held = dormancy_.release(are_known, now)) {
    drop_strangers(now, effects);
    for (const auto& request : *held) {
      std::visit([&](const auto& input) { take(input, now, effects); }, request);
    }
  }
  const auto period = std::min(config_.offline_grace / refreshes_per_grace, refresh_period_max);
  if (dormancy_.may_doze(now) && period >= refresh_period_min && are_known && unheard_ == 0 &&
      pending_.empty() && now < certificate_due_ && !lan_.is_waiting() && has_heard(now)) {
    // Homes that came back together must not refresh together ever after.
    devices_due_ = devices_heard_ + period - period * config_.self.id.bytes[0] / 1024;
    dormancy_.doze();
    drop_strangers(now, effects);
    idle_told_ = {true, true};
    effects.link.emplace_back(idle_told_);
  }
}

}  // namespace hearth::home
