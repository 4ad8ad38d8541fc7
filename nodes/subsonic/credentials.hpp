#pragma once

#include <string>
#include <string_view>

namespace hearth::subsonic {

/// What a request shows. Exactly one of `password`, `token` and `api_key` is not empty.
struct Credentials {
  std::string user = {};      ///< Empty with an API key.
  std::string password = {};  ///< Plain: an "enc:" password is already decoded.
  std::string token = {};     ///< Lower-case hexadecimal of MD5(password + salt).
  std::string salt = {};
  std::string api_key = {};  ///< An app password that is given without its user.
  std::string peer = {};     ///< The client's IP address.
};

/// Whether the password, token or API key of `credentials` shows knowledge of `password`. The
/// comparison takes constant time. The user name is not looked at.
[[nodiscard]] bool proves(const Credentials& credentials, std::string_view password);

}  // namespace hearth::subsonic
