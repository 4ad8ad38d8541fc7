#pragma once
// When a home asks its CA for a certificate. Pure: the caller supplies the time.

#include "messages/base/types.hpp"
#include "messages/edge/certificate_policy.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

namespace hearth::https {

enum class FailureKind {
  local,         ///< The CA was not asked: lego or a file is missing.
  unreachable,   ///< The CA did not answer, or answered with a server error.
  refused,       ///< The CA refused the account or could not validate the name.
  rate_limited,  ///< The CA asked the home to wait.
};

/// RetrySchedule is the back-off after failed requests. CAs limit failed validations to a few an
/// hour, so refusals are counted apart from outages, which cost nothing.
struct RetrySchedule {
  std::uint32_t outages = 0;
  std::uint32_t refusals = 0;
  WallTime retry_at{};
  bool is_rate_limited = false;  ///< The owner cannot shorten this wait.

  /// `chance` is any number; it adds up to a quarter to the pause, so that homes spread out.
  /// `not_before` is the time that the CA named, if it named one.
  void fail(FailureKind kind, WallTime now, std::uint32_t chance,
            std::optional<WallTime> not_before = {});
  [[nodiscard]] bool is_paused(WallTime now) const;

  friend bool operator==(const RetrySchedule&, const RetrySchedule&) = default;
};

/// No retry is further away than this, whatever the CA or a wrong clock said.
inline constexpr Millis retry_pause_max = std::chrono::days(8);

/// Which CA is asked next: the first that has not failed, or else the one whose pause ends first.
[[nodiscard]] std::size_t next_turn(std::span<const RetrySchedule> authorities);

/// Two thirds into the certificate's lifetime. With a wrong clock that time may have passed when
/// the certificate arrives, so it is also a third of the lifetime, or a day, after `obtained`.
[[nodiscard]] WallTime renewal_time(WallTime not_before, WallTime not_after, WallTime obtained);

/// When the operator wants a certificate replaced that came at `obtained`, if at all. Each `host`
/// has its own time within the policy's period.
[[nodiscard]] std::optional<WallTime> early_renewal_time(const edge::CertificatePolicy& policy,
                                                         std::string_view host, WallTime obtained);

}  // namespace hearth::https
