#include "actors/access/login_requests.hpp"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

namespace hearth::home {

void LoginRequests::expire(Instant now) {
  std::erase_if(requests_, [now](const LoginRequest& each) { return each.expires_at <= now; });
}

void LoginRequests::add(LoginRequest request) {
  std::map<std::string_view, std::size_t> waiting_by_source;
  for (const auto& each : requests_) {
    waiting_by_source[each.source] += each.login.is_zero() ? 1 : 0;
  }
  const bool is_source_full = waiting_by_source[request.source] >= per_source_max;
  if (is_source_full || requests_.size() >= total_max) {
    const auto weight = [&](const LoginRequest& each) {
      const bool may_go =
          each.login.is_zero() && (!is_source_full || each.source == request.source);
      return may_go ? waiting_by_source[each.source] : 0;
    };
    requests_.erase(std::max_element(
        requests_.begin(), requests_.end(),
        [&](const auto& left, const auto& right) { return weight(left) < weight(right); }));
  }
  requests_.push_back(std::move(request));
}

void LoginRequests::remove(GrantId id) {
  std::erase_if(requests_, [id](const LoginRequest& each) { return each.grant.id == id; });
}

LoginRequest* LoginRequests::with_code(const std::string& code) {
  const auto found = std::find_if(requests_.begin(), requests_.end(),
                                  [&](const LoginRequest& each) { return each.code == code; });
  return found == requests_.end() ? nullptr : &*found;
}

LoginRequest* LoginRequests::with_id(const GrantId& id) {
  const auto found = std::find_if(requests_.begin(), requests_.end(),
                                  [&](const LoginRequest& each) { return each.grant.id == id; });
  return found == requests_.end() ? nullptr : &*found;
}

}  // namespace hearth::home
