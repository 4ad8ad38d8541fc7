#include "nodes/common/store/sha256.hpp"

#include "messages/base/check.hpp"
#include "messages/base/fixed_bytes.hpp"

#include <array>
#include <openssl/evp.h>

namespace hearth::store {

Sha256::Sha256() : context_(EVP_MD_CTX_new(), EVP_MD_CTX_free) {
  const bool is_ready = context_ && EVP_DigestInit_ex(context_.get(), EVP_sha256(), nullptr) == 1;
  HEARTH_CHECK(is_ready);
}

void Sha256::add(BytesView bytes) {
  const auto added = EVP_DigestUpdate(context_.get(), bytes.data(), bytes.size());
  HEARTH_CHECK(added == 1);
}

std::string Sha256::finish() {
  std::array<std::uint8_t, 32> digest{};
  const bool is_done = EVP_DigestFinal_ex(context_.get(), digest.data(), nullptr) == 1 &&
                       EVP_DigestInit_ex(context_.get(), EVP_sha256(), nullptr) == 1;
  HEARTH_CHECK(is_done);
  return to_hex(digest);
}

std::string sha256_hex(BytesView bytes) {
  Sha256 hash;
  hash.add(bytes);
  return hash.finish();
}

}  // namespace hearth::store
