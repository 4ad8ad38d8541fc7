#pragma once
// How a device proves that it holds an invitation. The node list carries only a public key, so no
// directory needs the secret. Source: docs/dev/formats/invitation.md.

#include "messages/base/ids.hpp"

namespace hearth::seal {

using SignUpSecret = FixedBytes<struct SignUpSecretTag, 16>;

/// The value of `NodeList::sign_up_key` that admits the holders of `secret`.
[[nodiscard]] SigningKey sign_up_key_of(const SignUpSecret& secret);

/// A proof that lets `device`, and no other, open an account.
[[nodiscard]] Signature prove_sign_up(const SignUpSecret& secret, const NodeId& device);

[[nodiscard]] bool verify_sign_up(const SigningKey& key, const NodeId& device,
                                  const Signature& proof);

}  // namespace hearth::seal
