#pragma once

#include "messages/seal/identity.hpp"

#include <array>
#include <cstdint>
#include <memory>

struct evp_cipher_ctx_st;

namespace hearth::seal {

/// AesBlock is OpenSSL's AES-256 (FIPS 197) in one direction, as a keyed permutation of 16-byte
/// ids. It is not meant for messages. One thread at a time.
class AesBlock {
 public:
  using Block = std::array<std::uint8_t, 16>;
  enum class Direction : std::uint8_t { decrypt, encrypt };

  AesBlock(const SecretKey& key, Direction direction);

  [[nodiscard]] Block apply(const Block& block) const;

 private:
  std::unique_ptr<evp_cipher_ctx_st, void (*)(evp_cipher_ctx_st*)> context_;
};

}  // namespace hearth::seal
