#pragma once

#include "actors/access/login_requests.hpp"
#include "actors/directory/guess_limit.hpp"
#include "messages/base/result.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace hearth::home {

/// The digest of a screen's secret, or of the secret in one of its media URLs.
using ScreenKey = GrantId;

/// Through which a request has arrived. A VPN leads to the LAN address from anywhere.
enum class Network : std::uint8_t { outside, vpn, home };

struct Screen {
  ScreenKey id = {};   ///< Its first key. For the household's TV, the id of its grant.
  ScreenKey key = {};  ///< Of the secret that its page has now.
  std::string name = {};
  Grant login = {};     ///< That approved it. For the household's TV, its own grant.
  bool in_lan = false;  ///< Its secrets have crossed the home's network, and hold only there.
  WallTime ends_at = {};
  Instant deadline = {};                    ///< The same moment, for a wall clock that is set back.
  std::map<ScreenKey, ItemId> played = {};  ///< By the key of their URLs.

  [[nodiscard]] bool is_household() const { return login.kind == GrantKind::screen; }
  /// The household's TV obeys the whole family, and any other screen only its login.
  [[nodiscard]] bool takes_orders_from(const Grant& sender) const;
};

/// ScreenPolicy decides which browsers are screens, and what each of them gets. It keeps them in
/// memory only. The household's TV also has a stored grant, with which it signs in again.
/// The caller draws the secrets, calls `expire` first in each step, and reports the
/// logins that have ended. Pure.
class ScreenPolicy {
 public:
  static constexpr std::size_t screens_per_login_max = 4;
  static constexpr std::size_t screens_max = 64;
  static constexpr Millis length_max = std::chrono::hours(24);
  /// The household's TV has to sign in again after it has been off for so long.
  static constexpr Millis absence_max = std::chrono::minutes(10);

  /// A browser shows `code` and waits. Error: `in_use` if another one shows that code.
  [[nodiscard]] Result<void> knock(const ScreenKey& id, const std::string& code,
                                   const std::string& source, Network from, Instant now);
  /// `wanted` has its name, login, `ends_at` and `deadline`. Errors: `pairing_unknown`,
  /// `too_many_attempts`, `limit_reached`, `not_allowed`. The new screen ends those `replaced`.
  [[nodiscard]] Result<Screen> approve(const std::string& code, Screen wanted, Instant now,
                                       const std::vector<ScreenKey>& replaced = {});
  /// Returns the key of the browser that shows `code`, if `login` may make it the household's TV.
  /// It goes on waiting until `sign_in`. Errors: as for `approve`.
  [[nodiscard]] Result<ScreenKey> find_household_tv(const std::string& code, const Grant& login,
                                                    Instant now);
  /// The browser with `key` is from now on the only one that is the TV of `grant`, which the
  /// caller has verified or made.
  const Screen& sign_in(const ScreenKey& key, const Grant& grant, Instant now);
  /// The household's TV is still on.
  void renew(const ScreenKey& id, Instant now);
  /// Replaces all that the screen may fetch.
  void play(const ScreenKey& id, std::map<ScreenKey, ItemId> played);

  void expire(Instant now, WallTime time);
  void end(const ScreenKey& id);
  void end_with(const GrantId& login);

  [[nodiscard]] bool is_waiting(const ScreenKey& id) { return waiting_.with_id(id) != nullptr; }
  /// These two return null for a refusal.
  [[nodiscard]] const Screen* admit(const ScreenKey& key, Network from) const;
  [[nodiscard]] const Screen* admit(const ScreenKey& url, const ItemId& item, Network from) const;
  /// Returns null if there is none.
  [[nodiscard]] const Screen* find(const ScreenKey& id) const;
  [[nodiscard]] const std::map<ScreenKey, Screen>& screens() const { return screens_; }

 private:
  static constexpr std::size_t wrong_codes_max = 10;  ///< Of one login in ten minutes.

  [[nodiscard]] Result<Grant> waiting_with(const std::string& code, const Grant& login,
                                           Instant now);

  LoginRequests waiting_;  ///< The kind `screen` marks those that may become the household's TV.
  directory::GuessLimit<GrantId> wrong_codes_{wrong_codes_max};
  std::map<ScreenKey, Screen> screens_;
};

}  // namespace hearth::home
