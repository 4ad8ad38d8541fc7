#pragma once
// Passwords, as people choose them and as directories keep them: a key that Argon2id (version 1.3,
// 64 MiB, 2 passes) derives from the password and a salt of its own. Any thread.

#include "messages/base/fixed_bytes.hpp"
#include "messages/base/result.hpp"

#include <cstddef>
#include <string_view>

namespace hearth::limits {

inline constexpr std::size_t password_characters_min = 10;
inline constexpr std::size_t password_bytes_max = 256;

}  // namespace hearth::limits

namespace hearth::seal {

using PasswordSalt = FixedBytes<struct PasswordSaltTag, 16>;
using PasswordKey = FixedBytes<struct PasswordKeyTag, 32>;

/// Whether people may choose it: `limits::password_characters_min` characters or more, at most
/// `limits::password_bytes_max` bytes, no control characters. Errors: `value_invalid`.
[[nodiscard]] Result<void> check_password(std::string_view password);

/// The same for passwords that look the same, whatever keyboard they were typed on. Takes about a
/// tenth of a second of a processor, and 64 MiB. Errors: `overloaded`: there is no such memory.
[[nodiscard]] Result<PasswordKey> derive_password_key(std::string_view password,
                                                      const PasswordSalt& salt);

}  // namespace hearth::seal
