#include "nodes/subsonic/credentials.hpp"

#include "messages/seal/digest.hpp"

#include <cstdint>
#include <glib.h>
#include <memory>

namespace hearth::subsonic {

namespace {

BytesView bytes_of(std::string_view text) {
  return {reinterpret_cast<const std::uint8_t*>(text.data()), text.size()};
}

bool is_same_secret(std::string_view given, std::string_view expected) {
  return !given.empty() && seal::equal_in_constant_time(bytes_of(given), bytes_of(expected));
}

}  // namespace

bool proves(const Credentials& credentials, std::string_view password) {
  if (credentials.token.empty()) {
    return is_same_secret(credentials.api_key.empty() ? credentials.password : credentials.api_key,
                          password);
  }
  // The protocol prescribes MD5, which libsodium does not have.
  const auto salted = std::string(password) + credentials.salt;
  const std::unique_ptr<gchar, decltype(&g_free)> token(
      g_compute_checksum_for_data(G_CHECKSUM_MD5, bytes_of(salted).data(), salted.size()), &g_free);
  return !password.empty() && is_same_secret(credentials.token, token.get());
}

}  // namespace hearth::subsonic
