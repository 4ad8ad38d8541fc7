#include "sim/promises/entitlements.hpp"

#include <algorithm>
#include <variant>

namespace hearth::sim {

namespace {

constexpr Millis cut_after_hearing{5000};
constexpr Millis cut_in_contact{60'000};
/// How far behind a home's idea of the service's time may be, where no fault has touched either.
constexpr Millis home_time_lag_max{5000};

}  // namespace

void Entitlements::look() {
  is_watching_ = is_watching_ || !ends_.empty() || !scene_.shares.all().empty() ||
                 scene_.world().limits().offline_grace != NodeLimits().offline_grace;
  if (is_watching_) {
    contact_.look();
  }
}

void Entitlements::sent(const client::AccountCommand& command) {
  const auto* wish = std::get_if<client::Wish>(&command.request);
  if (wish == nullptr) {
    return;
  }
  const auto* revoke = std::get_if<client::RevokeDevice>(wish);
  if (revoke != nullptr && scene_.world().find(revoke->device) != nullptr) {
    asked_[command.id] = {.device = revoke->device};
  } else if (const auto* unshare = std::get_if<client::RevokeShare>(wish)) {
    asked_[command.id] = {.share = unshare->share};
  } else if (std::holds_alternative<client::CloseAccount>(*wish)) {
    asked_[command.id] = {};
  }
}

void Entitlements::answered(const NodeId& client, const client::AccountAnswer& answer) {
  auto asked = asked_.extract(answer.id);
  const auto* event =
      answer.answer ? std::get_if<directory::EventAppended>(&answer.answer.value()) : nullptr;
  if (asked && event != nullptr) {
    asked.mapped().founder = scene_.founder_of(client);
    ends_.try_emplace(asked.mapped(), End{scene_.now(), event->account, event->number});
  }
}

/// Beyond tolerance, or after a fork, a number may stand for another event at the home.
bool Entitlements::are_deadlines_promised() const {
  return scene_.tolerance == drill::Tolerance::within &&
         std::ranges::none_of(scene_.method, [](const drill::Fault& fault) {
           const auto* lie = std::get_if<drill::LieToHomes>(&fault.action);
           return lie != nullptr && lie->how == drill::Lie::fork;
         });
}

bool Entitlements::is_over(const End& end, const NodeId& home,
                           std::optional<Instant> decided) const {
  const auto at = decided.value_or(scene_.now());
  if (end.number != 0 && scene_.world().has_lost_history()) {
    return false;
  }
  if (at > scene_.bound_after(end.at)) {
    return true;
  }
  const auto calm_since = contact_.calm_since(home);
  if (!decided || !calm_since || !are_deadlines_promised()) {
    return false;
  }
  std::optional<Instant> heard;
  if (end.number != 0) {
    heard = contact_.heard_at(home, end.account, end.number);
  } else if (contact_.reach().has_been_plain()) {
    heard = end.at + home_time_lag_max;
  }
  const auto in_contact_since = contact_.in_contact_since(home);
  return (heard && at > std::max(*heard, *calm_since) + cut_after_hearing) ||
         (in_contact_since && at > std::max(end.at, *in_contact_since) + cut_in_contact);
}

bool Entitlements::is_over(const Subject& subject, const NodeId& home,
                           std::optional<Instant> decided) const {
  const auto end = ends_.find(subject);
  return end != ends_.end() && is_over(end->second, home, decided);
}

bool Entitlements::has_expired(std::int64_t expires_ms, const NodeId& home,
                               std::optional<Instant> decided) const {
  return expires_ms != 0 &&
         is_over(End{Instant(WallTime(Millis(expires_ms)) - SimClock::beginning)}, home, decided);
}

Entitlement Entitlements::of(const NodeId& client, const NodeId& home,
                             std::optional<Instant> decided) {
  const auto& founder = scene_.founder_of(client);
  const auto& owner = scene_.founder_of(home);
  if (is_over(Subject{founder, client}, home, decided)) {
    return {"it is revoked"};
  }
  if (is_over(Subject{founder}, home, decided) || is_over(Subject{owner}, home, decided)) {
    return {"an account of theirs is closed"};
  }
  return founder == owner ? Entitlement{{}, {true}} : of_guest(client, home, decided);
}

Entitlement Entitlements::of_guest(const NodeId& client, const NodeId& home,
                                   std::optional<Instant> decided) {
  Entitlement entitlement{"nothing is shared with it"};
  const auto account = scene_.shares.account_of(scene_.founder_of(client));
  for (const auto& kept : scene_.shares.all()) {
    const auto& share = kept.granted;
    if (share.home != home || share.grantee != account) {
      continue;
    }
    if (has_expired(share.expires_ms, home, decided) ||
        (kept.number != 0 && is_over(Subject{kept.founder, {}, kept.number}, home, decided))) {
      continue;
    }
    entitlement.refusal.clear();
    entitlement.portion.is_all = entitlement.portion.is_all || share.folder.is_zero();
    if (const auto folder = shelf(home).folder_with(share.folder)) {
      entitlement.portion.tops.insert(*folder);
    }
  }
  return entitlement;
}

bool Entitlements::is_surely_live(const ShareRecord::Kept& share, const NodeId& guest) const {
  const auto& home = share.granted.home;
  const auto in_contact_since = contact_.in_contact_since(home);
  return are_deadlines_promised() && share.granted_at && !share.revoke_sent_at &&
         share.granted.expires_ms == 0 && !scene_.is_revoked(guest) &&
         !scene_.is_closing_asked(home) && in_contact_since &&
         scene_.now() > std::max(*share.granted_at, *in_contact_since) + cut_in_contact;
}

const Shelf& Entitlements::shelf(const NodeId& home) {
  auto& shelf = shelves_[home];
  if (fresh_shelves_.insert(home).second) {
    shelf.refresh(*scene_.world().find(home));
  }
  return shelf;
}

}  // namespace hearth::sim
