#pragma once

#include "messages/base/types.hpp"
#include "messages/home/access_messages.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace hearth::home {

/// A browser or TV app that shows a code and waits for a signed-in device to approve it.
struct LoginRequest {
  Grant grant;  ///< A temporary grant, whose secret the requester sends to fetch `login`.
  std::string code;
  std::string source;
  Instant expires_at = {};
  GrantId login = {};   ///< The login or app password that approval created. Zero until then.
  bool is_app = false;  ///< A TV app shows the code, and gets an app password in place of a login.
};

/// LoginRequests holds sign-in requests in memory only, as they are unauthenticated. An address at
/// its limit loses its oldest pending request, and so does the address with the most when the table
/// is full. An attacker thus needs a thousand addresses to displace another's only request.
class LoginRequests {
 public:
  static constexpr std::size_t per_source_max = 8;
  static constexpr std::size_t total_max = 1024;

  void expire(Instant now);
  void add(LoginRequest request);
  void remove(GrantId id);

  /// Returns null if no request matches. The pointer is valid until the next change.
  [[nodiscard]] LoginRequest* with_code(const std::string& code);
  [[nodiscard]] LoginRequest* with_id(const GrantId& id);

 private:
  std::vector<LoginRequest> requests_;  ///< The oldest first.
};

}  // namespace hearth::home
