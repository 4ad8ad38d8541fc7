#pragma once
// What a service's operator tells homes about their certificates: docs/operating/certificates.md.

#include "messages/base/types.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::edge {

struct Authority {
  static constexpr std::size_t text_bytes_max = 512;

  std::string directory;     ///< The https URL of its ACME directory.
  std::string eab_kid = {};  ///< Empty: no external account binding.
  std::string eab_key = {};

  [[nodiscard]] bool is_valid() const {
    const auto is_word = [](std::string_view text) {
      return text.size() <= text_bytes_max &&
             std::all_of(text.begin(), text.end(), [](char c) { return c > ' ' && c < 0x7F; });
    };
    return directory.starts_with("https://") && is_word(directory) && is_word(eab_kid) &&
           is_word(eab_key) && eab_kid.empty() == eab_key.empty();
  }
  friend bool operator==(const Authority&, const Authority&) = default;
};

/// How a home's order ended.
struct CertificateOrder {
  /// `first`: the home had no certificate for its name. A receiver ignores what it does not know.
  /// `expiring`: it failed, and less than a sixth of the old certificate's life is left.
  enum class Outcome : std::uint8_t { none, first, renewed, rate_limited, failed, expiring };

  Outcome outcome = Outcome::none;
  std::uint8_t authority = 0;  ///< Its place in the policy, from 1. 0: it is not of the policy.
  friend bool operator==(const CertificateOrder&, const CertificateOrder&) = default;
};

struct CertificatePolicy {
  static constexpr std::size_t authorities_max = 8;
  static constexpr Millis renew_within_max = std::chrono::days(30);

  std::vector<Authority> authorities = {};  ///< In order of preference.
  /// Each certificate that is older is renewed within `renew_within` after this time.
  WallTime renew_before{};
  Millis renew_within{0};
  friend bool operator==(const CertificatePolicy&, const CertificatePolicy&) = default;
};

}  // namespace hearth::edge
