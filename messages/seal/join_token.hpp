#pragma once
// How a super-peer or edge proves that it holds a join token and its own keys. Both proofs name the
// throw-away client that presents them, so nobody else can use them, and the token never travels.
// Source: docs/dev/formats/fleet.md.

#include "messages/seal/digest.hpp"
#include "messages/seal/node_list.hpp"

#include <string_view>

namespace hearth::seal {

/// The key that stands for a token's text.
[[nodiscard]] SecretKey token_key_of(std::string_view token);

[[nodiscard]] Mac prove_token(const SecretKey& token_key, const NodeId& client);
[[nodiscard]] bool verify_token(const SecretKey& token_key, const NodeId& client, const Mac& proof);

[[nodiscard]] Signature prove_member(const Identity& member, const NodeId& client);
[[nodiscard]] bool verify_member(const SigningKey& member, const NodeId& client,
                                 const Signature& proof);

/// The list that a root signed, on which the verified `signed_list` rests.
[[nodiscard]] NodeList root_list_of(BytesView signed_list);

}  // namespace hearth::seal
