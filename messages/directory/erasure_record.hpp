#pragma once
// A root key's order to erase an account: docs/dev/formats/support.md.

#include "messages/base/result.hpp"
#include "messages/directory/directory_messages.hpp"
#include "messages/seal/identity.hpp"

#include <chrono>
#include <cstdint>

namespace hearth::directory {

/// An account must have been suspended for this long, so that its household can notice and object.
inline constexpr std::chrono::days suspension_before_erasure{7};

struct ErasureRecord {
  AccountId account;
  std::int64_t suspended_ms = 0;  ///< The start of the one suspension for which it holds.
  SigningKey root;
  friend bool operator==(const ErasureRecord&, const ErasureRecord&) = default;
};

/// The result has the shape of an account's event, but no device can take it for one.
[[nodiscard]] SignedEvent sign_erasure(const AccountId& account, std::int64_t suspended_ms,
                                       const seal::SecretKey& root_seed);

/// Checks that the key which the record names has signed it. Whether that is a root key in force is
/// for the caller to check. Errors: `not_allowed`.
[[nodiscard]] Result<ErasureRecord> verify_erasure(const SignedEvent& record);

}  // namespace hearth::directory
