#include "messages/seal/sign_up.hpp"

#include "messages/seal/digest.hpp"
#include "messages/seal/signed_body.hpp"

#include <array>
#include <string_view>

namespace hearth::seal {
namespace {

constexpr std::string_view sign_up_domain = "hearth sign-up 1";

SecretKey sign_up_seed(const SignUpSecret& secret) {
  std::array<std::uint8_t, 32> bytes{};
  digest_into(bytes, secret.view());
  SecretKey seed(bytes);
  wipe(bytes);
  return seed;
}

}  // namespace

SigningKey sign_up_key_of(const SignUpSecret& secret) {
  return signing_key_of(sign_up_seed(secret));
}

Signature prove_sign_up(const SignUpSecret& secret, const NodeId& device) {
  return sign_in_domain(sign_up_domain, device.view(), sign_up_seed(secret));
}

bool verify_sign_up(const SigningKey& key, const NodeId& device, const Signature& proof) {
  return verify_in_domain(sign_up_domain, device.view(), key, proof);
}

}  // namespace hearth::seal
