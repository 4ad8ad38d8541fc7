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

/// Identifies a screen (a remote-controlled browser) or a media URL by the hash of its secret.
using ScreenKey = GrantId;

/// Where a request came from. `vpn` uses the LAN address, but may be physically anywhere.
enum class Network : std::uint8_t { outside, vpn, home };

struct Screen {
  ScreenKey id = {};   ///< Stable id: the initial `key`, or a household TV's grant id.
  ScreenKey key = {};  ///< The digest of the secret that the screen's browser holds now.
  std::string name = {};
  Grant login = {};     ///< The login that approved the screen, or a household TV's own grant.
  bool in_lan = false;  ///< Paired over unencrypted LAN HTTP, so it is refused from outside.
  WallTime ends_at = {};
  Instant deadline = {};  ///< Expiry on the monotonic clock, in case the wall clock is set back.
  /// The items that this TV or browser may fetch, keyed by the hash of the secret in each URL.
  std::map<ScreenKey, ItemId> played = {};

  [[nodiscard]] bool is_household() const { return login.kind == GrantKind::screen; }
  /// The whole family may control a household TV. Only the approving login controls other screens.
  [[nodiscard]] bool takes_orders_from(const Grant& sender) const;
};

/// ScreenPolicy decides which browsers are screens (remote-controlled players), and what each may
/// fetch. It keeps them in memory only; a household TV signs in again with its stored grant. The
/// caller must generate secrets, call `expire` first in each step, and report ended logins.
class ScreenPolicy {
 public:
  static constexpr std::size_t screens_per_login_max = 4;
  static constexpr std::size_t screens_max = 64;
  static constexpr Millis length_max = std::chrono::hours(24);
  /// A household TV must sign in again after it has been off for this long.
  static constexpr Millis absence_max = std::chrono::minutes(10);

  /// Registers a browser that shows `code` and awaits approval. Error: `in_use` for a taken code.
  [[nodiscard]] Result<void> knock(const ScreenKey& id, const std::string& code,
                                   const std::string& source, Network from, Instant now);
  /// Makes the browser that shows `code` a screen with the name, login and deadlines of `wanted`,
  /// and ends the screens in `replaced`. Errors: `pairing_unknown`, `too_many_attempts`,
  /// `limit_reached`, `not_allowed`.
  [[nodiscard]] Result<Screen> approve(const std::string& code, Screen wanted, Instant now,
                                       const std::vector<ScreenKey>& replaced = {});
  /// Returns the key of the browser that shows `code`, if `login` may make it a household TV. It
  /// stays pending until `sign_in`. Errors: `pairing_unknown`, `too_many_attempts`, `not_allowed`.
  [[nodiscard]] Result<ScreenKey> find_household_tv(const std::string& code, const Grant& login,
                                                    Instant now);
  /// Makes the browser with `key` the household TV of `grant`, replacing any earlier browser. The
  /// caller must have verified or created `grant`.
  const Screen& sign_in(const ScreenKey& key, const Grant& grant, Instant now);
  /// Keeps the household TV `id` signed in for another `absence_max`. Ignores any other id.
  void renew(const ScreenKey& id, Instant now);
  /// Sets the items that the screen may fetch, each keyed by the hash of the secret in its URL.
  void play(const ScreenKey& id, std::map<ScreenKey, ItemId> played);

  void expire(Instant now, WallTime time);
  void end(const ScreenKey& id);
  void end_with(const GrantId& login);

  [[nodiscard]] bool is_waiting(const ScreenKey& id) { return waiting_.with_id(id) != nullptr; }
  /// Returns the screen that holds this secret, or null if none does or it is barred from `from`.
  [[nodiscard]] const Screen* admit(const ScreenKey& key, Network from) const;
  [[nodiscard]] const Screen* admit(const ScreenKey& url, const ItemId& item, Network from) const;
  [[nodiscard]] const Screen* find(const ScreenKey& id) const;
  [[nodiscard]] const std::map<ScreenKey, Screen>& screens() const { return screens_; }

 private:
  static constexpr std::size_t wrong_codes_max = 10;  ///< Wrong guesses per login in 10 minutes.

  [[nodiscard]] Result<Grant> waiting_with(const std::string& code, const Grant& login,
                                           Instant now);

  /// Browsers that await approval. `grant.kind` is `screen` for those in the LAN without a VPN.
  LoginRequests waiting_;
  directory::GuessLimit<GrantId> wrong_codes_{wrong_codes_max};
  std::map<ScreenKey, Screen> screens_;
};

}  // namespace hearth::home
