#include "actors/access/screen_policy.hpp"

#include "actors/access/grant_rules.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

Result<void> ScreenPolicy::knock(const ScreenKey& id, const std::string& code,
                                 const std::string& source, bool in_lan, Instant now) {
  if (waiting_.with_code(code) != nullptr) {
    return Error{ErrorCode::in_use, "the random code is taken: try again"};
  }
  waiting_.add({{.id = id, .is_lan_only = in_lan}, code, source, now + invitation_lifetime});
  return {};
}

Result<Screen> ScreenPolicy::approve(const std::string& code, Screen wanted, Instant now) {
  const auto& login = wanted.login;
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
  const auto own = std::ranges::count_if(
      screens_, [&login](const auto& each) { return each.second.login.id == login.id; });
  if (std::cmp_greater_equal(own, screens_per_login_max) || screens_.size() >= screens_max) {
    return Error{ErrorCode::limit_reached,
                 "a login has at most 4 screens, and a home 64: end one first"};
  }
  wanted.id = waiting->grant.id;
  wanted.in_lan = waiting->grant.is_lan_only;
  waiting_.remove(wanted.id);
  return screens_[wanted.id] = wanted;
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

const Screen* ScreenPolicy::admit(const ScreenKey& id, bool in_lan) const {
  const auto found = screens_.find(id);
  const bool holds = found != screens_.end() && (in_lan || !found->second.in_lan);
  return holds ? &found->second : nullptr;
}

const Screen* ScreenPolicy::admit(const ScreenKey& url, const ItemId& item, bool in_lan) const {
  for (const auto& [id, screen] : screens_) {
    const auto found = screen.played.find(url);
    if (found != screen.played.end() && found->second == item) {
      return admit(id, in_lan);
    }
  }
  return nullptr;
}

}  // namespace hearth::home
