// HomeMachine: what it asks its servers, and what it makes of their answers.

#include "actors/home/home_machine.hpp"
#include "messages/base/probe.hpp"
#include "messages/envelope/codec.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace hearth::home {

namespace {

constexpr Millis retry_first{500};
constexpr Millis retry_most{15'000};
constexpr std::chrono::hours certificate_renewal{10 * 24};
/// Until a home whose certificate is refused asks for another.
constexpr Millis certificate_patience{2000};
constexpr Millis ask_budget{3000};

}  // namespace

void HomeMachine::ask_directory(Instant now, HomeEffects& effects) {
  const NodeId* up = nullptr;
  for (std::size_t i = 0; up == nullptr && i < directories_.size(); ++i) {
    const auto& id = directories_[(directory_turn_ + i) % directories_.size()];
    up = directories_up_.contains(id) ? &id : nullptr;
  }
  if (up == nullptr || dormancy_.is_dormant()) {
    return;
  }
  const auto header = header_to(*up, "accounts");
  if (now >= certificate_due_ && !trust_.chain().is_closed() &&
      !is_pending(Purpose::certificate, *up)) {
    ask(Purpose::certificate, *up, pack(header, directory::RegisterHome{}), effects);
  }
  if (now >= devices_due_ && !is_pending(Purpose::devices, *up)) {
    devices_due_ = now + (is_idle(now) ? devices_period_idle : devices_period);
    const directory::FetchChain fetch{trust_.chain().length(), {}, {}};
    ask(Purpose::devices, *up, pack(header, fetch), effects);
    // The nearest is tried alongside, so that no revocation waits for it while it is cut off. It
    // may reach only this account's group, so every guest's chain is first fetched elsewhere.
    const auto& nearest = directories_.front();
    const auto was_there = [&](const auto& guest) { return guest.second.directory == nearest; };
    if (nearest != *up && directories_up_.contains(nearest) && !dormancy_.is_waking() &&
        !is_pending(Purpose::nearest, nearest) && std::ranges::none_of(followed_, was_there)) {
      ask(Purpose::nearest, nearest, pack(header_to(nearest, "accounts"), fetch), effects);
    }
  }
  ask_grantees(*up, now, effects);
}

HomeEffects HomeMachine::step(const Answered& input, Instant now) {
  HomeEffects effects;
  take(input, now, effects);
  if (dormancy_.is_waking()) {
    ask_directory(now, effects);  // The answer may have named new guests.
  }
  review_dormancy(now, effects);
  return effects;
}

void HomeMachine::take(const Answered& input, Instant now, HomeEffects& effects) {
  if (take_grantee(input, now, effects)) {
    return;
  }
  const auto taken = pending_.extract(input.token);
  if (!taken || !input.answer) {
    HEARTH_PROBE(taken && !input.answer, "home: a directory or super-peer does not answer");
    if (taken && (taken.mapped().purpose == Purpose::certificate ||
                  taken.mapped().purpose == Purpose::devices)) {
      ask_later(taken.mapped().purpose, now);
      if (kind_of(input.answer.error().code) == ErrorKind::transient) {
        turn_from(taken.mapped().to);
      }
    }
    if (taken && taken.mapped().purpose == Purpose::attachment) {
      on_refused(taken.mapped().to, input.answer.error().code, now, effects);
    }
    const bool is_void = taken && input.answer.error().code == ErrorCode::certificate_invalid;
    HEARTH_PROBE(is_void, "home: its certificate is worth nothing any more");
    if (is_void) {
      // Whoever signed it may have been struck; or the super-peer knows the signer not yet.
      certificate_due_ = std::min(certificate_due_, now + certificate_patience);
    }
    wake_within(tick_busy, now, effects);  // the tick asks again
    return;
  }
  const auto& [purpose, to] = taken.mapped();
  if (purpose == Purpose::nearest) {
    directory_turn_ = 0;
    return;
  }
  unheard_ = purpose == Purpose::attachment ? unheard_ : 0;
  if (purpose == Purpose::attachment) {
    on_attached(to, effects);
  } else if (purpose == Purpose::devices) {
    if (const auto page = unpack<directory::ChainPage>(input.answer.value())) {
      on_page(page.value(), to, now, effects);
    }
  } else if (purpose == Purpose::handing) {
    devices_due_ = now;  // whether there is more to hand
  } else if (const auto registered = unpack<directory::HomeRegistered>(input.answer.value())) {
    certificate_due_ = now + certificate_renewal;
    trust(trust_.decide(registered.value()), effects);
    for (const auto& [id, peer] : super_peers_up_) {
      attach(id, effects);
    }
  }
}

/// A directory that is connected may be cut off from its leaders, and then tells of no revocation.
void HomeMachine::turn_from(const NodeId& directory) {
  const auto failed = std::find(directories_.begin(), directories_.end(), directory);
  if (failed != directories_.end()) {
    directory_turn_ = static_cast<std::size_t>(failed - directories_.begin()) + 1;
  }
}

/// Ten thousand homes that nobody has enrolled yet must not keep a directory busy.
void HomeMachine::ask_later(Purpose purpose, Instant now) {
  const auto pause = std::min(retry_most, retry_first * (1U << std::min(unheard_, 6U)));
  ++unheard_;
  (purpose == Purpose::certificate ? certificate_due_ : devices_due_) = now + pause;
}

std::uint64_t HomeMachine::ask(Purpose purpose, const NodeId& to, Envelope envelope,
                               HomeEffects& effects) {
  const auto token = ++token_last_;
  pending_.emplace(token, Pending{purpose, to});
  effects.asks.push_back({token, to, ask_budget, link::TrafficClass::command, std::move(envelope)});
  return token;
}

bool HomeMachine::is_pending(Purpose purpose, const NodeId& to) const {
  return std::any_of(pending_.begin(), pending_.end(), [&](const auto& entry) {
    return entry.second.purpose == purpose && entry.second.to == to;
  });
}

}  // namespace hearth::home
