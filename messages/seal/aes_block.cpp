#include "messages/seal/aes_block.hpp"

#include "messages/base/check.hpp"

#include <openssl/evp.h>

namespace hearth::seal {

AesBlock::AesBlock(const SecretKey& key, Direction direction)
    : context_(EVP_CIPHER_CTX_new(), EVP_CIPHER_CTX_free) {
  HEARTH_CHECK(context_ != nullptr);
  HEARTH_CHECK(EVP_CipherInit_ex(context_.get(), EVP_aes_256_ecb(), nullptr, key.data(), nullptr,
                                 direction == Direction::encrypt ? 1 : 0) == 1);
  HEARTH_CHECK(EVP_CIPHER_CTX_set_padding(context_.get(), 0) == 1);
}

AesBlock::Block AesBlock::apply(const Block& block) const {
  constexpr int block_bytes = sizeof(Block);
  Block result{};
  int written = 0;
  HEARTH_CHECK(
      EVP_CipherUpdate(context_.get(), result.data(), &written, block.data(), block_bytes) == 1);
  HEARTH_CHECK(written == block_bytes);
  return result;
}

}  // namespace hearth::seal
