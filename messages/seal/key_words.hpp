#pragma once
// Keys as words that two people, or one person at two screens, compare.

#include "messages/base/ids.hpp"

#include <string>

namespace hearth::seal {

/// Six words of 256, drawn from a digest of both keys: other keys with the same words take 2^48
/// tries. docs/dev/formats/identity.md.
[[nodiscard]] std::string key_words(const PublicKeys& keys);

/// Names both keys for programs, which compare more than people do: 16 bytes, the first six of
/// which are the words.
using KeyFingerprint = FixedBytes<struct KeyFingerprintTag, 16>;
[[nodiscard]] KeyFingerprint key_fingerprint(const PublicKeys& keys);

/// Words likewise of an account, which is named by its first event.
[[nodiscard]] std::string account_words(const AccountId& account);

}  // namespace hearth::seal
