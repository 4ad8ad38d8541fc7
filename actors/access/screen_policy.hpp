#pragma once

#include "actors/access/login_requests.hpp"
#include "actors/directory/guess_limit.hpp"
#include "messages/base/result.hpp"

#include <chrono>
#include <cstddef>
#include <map>
#include <string>
#include <vector>

namespace hearth::home {

/// The digest of a screen's secret, or of the secret in one of its media URLs.
using ScreenKey = GrantId;

struct Screen {
  ScreenKey id = {};
  std::string name = {};
  Grant login = {};     ///< That approved it. Its id is zero for the home's own token.
  bool in_lan = false;  ///< Its secrets have crossed the home's network, and hold only there.
  WallTime ends_at = {};
  Instant deadline = {};  ///< The same moment, for a wall clock that is set back.
  std::map<ScreenKey, ItemId> played = {};  ///< By the key of their URLs.
};

/// ScreenPolicy decides which browsers are screens, and what each of them gets. It keeps them in
/// memory only. The caller draws the secrets, calls `expire` first in each step, and reports the
/// logins that have ended. Pure.
class ScreenPolicy {
 public:
  static constexpr std::size_t screens_per_login_max = 4;
  static constexpr std::size_t screens_max = 64;
  static constexpr Millis length_max = std::chrono::hours(24);

  /// A browser shows `code` and waits. Error: `in_use` if another one shows that code.
  [[nodiscard]] Result<void> knock(const ScreenKey& id, const std::string& code,
                                   const std::string& source, bool in_lan, Instant now);
  /// `wanted` has its name, login, `ends_at` and `deadline`. Errors: `pairing_unknown`,
  /// `too_many_attempts`, `limit_reached`, `not_allowed`.
  [[nodiscard]] Result<Screen> approve(const std::string& code, Screen wanted, Instant now);
  /// Replaces all that the screen may fetch.
  void play(const ScreenKey& id, std::map<ScreenKey, ItemId> played);

  void expire(Instant now, WallTime time);
  void end(const ScreenKey& id);
  void end_with(const GrantId& login);

  [[nodiscard]] bool is_waiting(const ScreenKey& id) { return waiting_.with_id(id) != nullptr; }
  /// These two return null for a refusal. `in_lan` says where the request has arrived.
  [[nodiscard]] const Screen* admit(const ScreenKey& id, bool in_lan) const;
  [[nodiscard]] const Screen* admit(const ScreenKey& url, const ItemId& item, bool in_lan) const;
  [[nodiscard]] const std::map<ScreenKey, Screen>& screens() const { return screens_; }

 private:
  static constexpr std::size_t wrong_codes_max = 10;  ///< Of one login in ten minutes.

  LoginRequests waiting_;
  directory::GuessLimit<GrantId> wrong_codes_{wrong_codes_max};
  std::map<ScreenKey, Screen> screens_;
};

}  // namespace hearth::home
