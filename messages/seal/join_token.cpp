#include "messages/seal/join_token.hpp"

#include "messages/seal/node_list_codec.hpp"
#include "messages/seal/root_changes.hpp"
#include "messages/seal/signed_body.hpp"

#include <array>

namespace hearth::seal {
namespace {

constexpr std::string_view token_domain = "hearth join token 1";
constexpr std::string_view member_domain = "hearth fleet member 1";

Bytes token_challenge(const NodeId& client) {
  Bytes challenge(token_domain.begin(), token_domain.end());
  challenge.resize(token_domain.size() + 1);
  challenge.insert(challenge.end(), client.bytes.begin(), client.bytes.end());
  return challenge;
}

}  // namespace

SecretKey token_key_of(std::string_view token) {
  Bytes text(token.begin(), token.end());
  std::array<std::uint8_t, 32> bytes{};
  digest_into(bytes, text);
  SecretKey key(bytes);
  wipe(bytes);
  wipe(text);
  return key;
}

Mac prove_token(const SecretKey& token_key, const NodeId& client) {
  return mac(token_key, token_challenge(client));
}

bool verify_token(const SecretKey& token_key, const NodeId& client, const Mac& proof) {
  return verify_mac(token_key, token_challenge(client), proof.view());
}

Signature prove_member(const Identity& member, const NodeId& client) {
  return sign_in_domain(member_domain, client.view(), member.signing_seed);
}

bool verify_member(const SigningKey& member, const NodeId& client, const Signature& proof) {
  return verify_in_domain(member_domain, client.view(), member, proof);
}

NodeList root_list_of(BytesView signed_list) {
  const auto plain = split_root_changes(signed_list).list;
  const auto amendment = decode_amendment(split_signature(plain).value().body);
  const auto root_bytes = amendment ? amendment->root_list : plain;
  return decode_node_list(split_signature(root_bytes).value().body).value();
}

}  // namespace hearth::seal
