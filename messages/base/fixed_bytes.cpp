#include "messages/base/fixed_bytes.hpp"

#include <sodium/utils.h>

namespace hearth {

std::string to_hex(BytesView bytes) {
  std::string hex(2 * bytes.size(), '0');
  sodium_bin2hex(hex.data(), hex.size() + 1, bytes.data(), bytes.size());
  return hex;
}

std::optional<Bytes> from_hex(std::string_view hex) {
  Bytes bytes(hex.size() / 2 + 1);  // libsodium takes no null pointer.
  if (sodium_hex2bin(bytes.data(), bytes.size(), hex.data(), hex.size(), nullptr, nullptr,
                     nullptr) != 0) {
    return std::nullopt;
  }
  bytes.pop_back();
  return bytes;
}

}  // namespace hearth
