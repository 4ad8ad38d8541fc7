#include "actors/access/screen_policy.hpp"

#include "actors/access/grant_rules.hpp"
#include "actors/access/rights.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

namespace {

const Screen* if_it_holds(const Screen& screen, Network from) {
  const bool holds =
      screen.is_household() ? from == Network::home : from != Network::outside || !screen.in_lan;
  return holds ? &screen : nullptr;
}

}  // namespace

bool Screen::takes_orders_from(const Grant& sender) const {
  const auto rights = rights_of(sender);
  return is_household() ? rights.is_owner() || rights.kind == UserKind::person
                        : sender.id == login.id;
}

Result<void> ScreenPolicy::knock(const ScreenKey& id, const std::string& code,
                                 const std::string& source, Network from, Instant now) {
  if (waiting_.with_code(code) != nullptr) {
    return Error{ErrorCode::in_use, "the random code is taken: try again"};
  }
  const Grant waiting{.id = id,
                      .kind = from == Network::home ? GrantKind::screen : GrantKind::request,
                      .is_lan_only = from != Network::outside};
  waiting_.add({waiting, code, source, now + invitation_lifetime});
  return {};
}

Result<Grant> ScreenPolicy::waiting_with(const std::string& code, const Grant& login, Instant now) {
  if (!wrong_codes_.may_guess(login.id, now)) {
    return Error{ErrorCode::too_many_attempts, "too many wrong codes: wait 10 minutes"};
  }
  const auto* waiting = waiting_.with_code(code);
  if (waiting == nullptr) {
    wrong_codes_.was_wrong(login.id, now);
    return Error{ErrorCode::pairing_unknown,
                 "no screen shows this code: look at it again, as it changes every 10 minutes"};
  }
  if (login.is_lan_only && !waiting->grant.is_lan_only) {
    return Error{ErrorCode::not_allowed,
                 "this login is for the home's own network, and that screen is elsewhere: sign in "
                 "at the home's public address"};
  }
  return waiting->grant;
}

Result<Screen> ScreenPolicy::approve(const std::string& code, Screen wanted, Instant now,
                                     const std::vector<ScreenKey>& replaced) {
  const auto& login = wanted.login;
  HEARTH_TRY_VALUE(waiting, waiting_with(code, login, now));
  for (const auto& id : replaced) {
    end(id);
  }
  const auto own = std::ranges::count_if(
      screens_, [&login](const auto& each) { return each.second.login.id == login.id; });
  if (std::cmp_greater_equal(own, screens_per_login_max) || screens_.size() >= screens_max) {
    return Error{ErrorCode::limit_reached,
                 "a login has at most 4 screens, and a home 64: end one first"};
  }
  wanted.id = wanted.key = waiting.id;
  wanted.in_lan = waiting.is_lan_only;
  waiting_.remove(wanted.id);
  return screens_[wanted.id] = wanted;
}

Result<ScreenKey> ScreenPolicy::find_household_tv(const std::string& code, const Grant& login,
                                                  Instant now) {
  if (!rights_of(login).is_owner()) {
    return Error{ErrorCode::not_allowed,
                 "only the owner adds a TV for the household: add it for some hours instead"};
  }
  const auto waiting = waiting_with(code, login, now);
  if (waiting && waiting.value().kind != GrantKind::screen) {
    return Error{ErrorCode::not_allowed,
                 "the household's TV must be in the home's own network, and not behind a VPN: "
                 "open the home's LAN address with /tv on it"};
  }
  return waiting ? Result<ScreenKey>(waiting.value().id) : waiting.error();
}

const Screen& ScreenPolicy::sign_in(const ScreenKey& key, const Grant& grant, Instant now) {
  waiting_.remove(key);
  screens_.erase(key);  // The browser may already be paired as a temporary player.
  auto& screen = screens_[grant.id];
  screen = {grant.id,
            key,
            grant.name,
            grant,
            true,
            WallTime::max(),
            now + absence_max,
            std::move(screen.played)};
  return screen;
}

void ScreenPolicy::renew(const ScreenKey& id, Instant now) {
  if (const auto found = screens_.find(id);
      found != screens_.end() && found->second.is_household()) {
    found->second.deadline = now + absence_max;
  }
}

void ScreenPolicy::play(const ScreenKey& id, std::map<ScreenKey, ItemId> played) {
  if (const auto found = screens_.find(id); found != screens_.end()) {
    found->second.played = std::move(played);
  }
}

void ScreenPolicy::expire(Instant now, WallTime time) {
  waiting_.expire(now);
  wrong_codes_.expire(now);
  std::erase_if(screens_, [now, time](const auto& each) {
    return now >= each.second.deadline || time >= each.second.ends_at;
  });
}

void ScreenPolicy::end(const ScreenKey& id) {
  screens_.erase(id);
}

void ScreenPolicy::end_with(const GrantId& login) {
  std::erase_if(screens_, [&login](const auto& each) { return each.second.login.id == login; });
}

const Screen* ScreenPolicy::find(const ScreenKey& id) const {
  const auto found = screens_.find(id);
  return found == screens_.end() ? nullptr : &found->second;
}

const Screen* ScreenPolicy::admit(const ScreenKey& key, Network from) const {
  for (const auto& [id, screen] : screens_) {
    if (screen.key == key) {
      return if_it_holds(screen, from);
    }
  }
  return nullptr;
}

const Screen* ScreenPolicy::admit(const ScreenKey& url, const ItemId& item, Network from) const {
  for (const auto& [id, screen] : screens_) {
    const auto found = screen.played.find(url);
    if (found != screen.played.end() && found->second == item) {
      return if_it_holds(screen, from);
    }
  }
  return nullptr;
}

}  // namespace hearth::home
