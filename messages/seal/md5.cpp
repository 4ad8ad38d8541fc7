#include "messages/seal/md5.hpp"

#include "messages/base/fixed_bytes.hpp"

#include <array>
#include <openssl/evp.h>

namespace hearth::seal {

std::string md5_hex(std::string_view message) {
  std::array<std::uint8_t, 16> digest{};
  const auto done =
      EVP_Digest(message.data(), message.size(), digest.data(), nullptr, EVP_md5(), nullptr);
  return done == 1 ? to_hex(digest) : std::string();
}

}  // namespace hearth::seal
