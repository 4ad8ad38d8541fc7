#include "messages/seal/password.hpp"

#include "messages/base/check.hpp"
#include "messages/base/text.hpp"
#include "messages/seal/init.hpp"

#include <sodium/crypto_pwhash.h>

#include <algorithm>
#include <string>

namespace hearth::seal {

namespace {

constexpr unsigned long long passes = 2;
constexpr std::size_t memory_bytes = std::size_t{64} << 20U;

static_assert(PasswordSalt::size == crypto_pwhash_SALTBYTES);

}  // namespace

Result<void> check_password(std::string_view password) {
  const auto begins_character = [](char c) {
    return (static_cast<unsigned char>(c) & 0xc0U) != 0x80;
  };
  const auto is_control = [](char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7f; };
  const auto characters = std::count_if(password.begin(), password.end(), begins_character);
  if (static_cast<std::size_t>(characters) < limits::password_characters_min ||
      password.size() > limits::password_bytes_max) {
    return Error{ErrorCode::value_invalid,
                 "a password has at least 10 characters, and at most 256 bytes"};
  }
  if (!is_utf8(password) || std::any_of(password.begin(), password.end(), is_control)) {
    return Error{ErrorCode::value_invalid, "a password is UTF-8 without control characters"};
  }
  return {};
}

Result<PasswordKey> derive_password_key(std::string_view password, const PasswordSalt& salt) {
  HEARTH_CHECK(init());
  const auto text = nfc(password).value_or(std::string(password));
  PasswordKey key;
  const int outcome =
      crypto_pwhash(key.bytes.data(), key.bytes.size(), text.data(), text.size(), salt.bytes.data(),
                    passes, memory_bytes, crypto_pwhash_ALG_ARGON2ID13);
  return outcome == 0 ? Result<PasswordKey>(key)
                      : Error{ErrorCode::overloaded, "no memory for a password: ask again"};
}

}  // namespace hearth::seal
