#pragma once
// How the phones and screens of a drill connect, simulated and live. They follow Chromium 156
// (net/socket/tcp_connect_job.cc), which tries one of a name's addresses, and a second one beside
// it if the first is slow. It replaces an attempt only when that fails, so it passes one silent
// address quickly, and hangs on two.

#include "sim/drill/plan.hpp"

#include <algorithm>
#include <cstddef>

namespace hearth::drill {

inline constexpr Millis second_attempt_after{300};
/// Then a person gives the request up.
inline constexpr Millis request_patience{5000};

/// The app's pause before its next try, as `backoffMs` in web/src/play_rules/recovery.ts has it.
[[nodiscard]] constexpr Millis retry_pause(unsigned tries) {
  return Millis{500} * (1U << std::min(tries, 3U));
}

/// How many browsers keep their connection. Whoever is connected to a lost server waits longest,
/// and a few short requests meet that moment only by chance. Plain records hide a loss from all
/// others, so there each of the `addresses` gets such a browser.
[[nodiscard]] inline std::size_t connected_browsers(const Workload& workload, Dns dns,
                                                    std::size_t addresses) {
  const bool watches_each = dns == Dns::plain && workload.browsers_per_s > 0;
  return std::max<std::size_t>(workload.screens, watches_each ? addresses : 0);
}

}  // namespace hearth::drill
