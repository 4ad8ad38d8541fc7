#pragma once
// Who may use the API and the page: the holder of the token, or a browser that has followed the
// login link. Browsers send a cookie to every port of a host (RFC 6265, 8.5), so the cookie alone
// opens only the page's static files. The API also wants the page key, which the page keeps in the
// storage of its origin and sends as a header.

#include "messages/seal/identity.hpp"
#include "nodes/common/http/message.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::gateway {

/// Returns the values of the request's cookies that have this name.
[[nodiscard]] std::vector<std::string> cookies_named(const http::Request& request,
                                                     std::string_view name);

enum class AccessVerdict { allowed, nothing_shown, wrong };

class Access {
 public:
  /// Precondition: `token` is not empty.
  Access(std::string token, const seal::SecretKey& secret, std::uint16_t port);

  /// A wrong Authorization header is wrong, whatever the cookies are.
  [[nodiscard]] AccessVerdict judge(const http::Request& request) const;
  /// Like `judge`, for a static file of the page, which a browser requests without the page key.
  [[nodiscard]] AccessVerdict judge_page_file(const http::Request& request) const;
  [[nodiscard]] bool is_token(std::string_view text) const;
  /// Value of Set-Cookie.
  [[nodiscard]] std::string set_cookie() const;
  /// The value of a Set-Cookie that signs the browser out.
  [[nodiscard]] std::string delete_cookie() const;
  /// Value of the header Hearth-Page-Key: hexadecimal digits.
  [[nodiscard]] const std::string& page_key() const { return page_key_; }

  /// A 401 that says how to show the token.
  [[nodiscard]] static http::Response refuse(AccessVerdict verdict);

 private:
  [[nodiscard]] AccessVerdict judge_cookies(const http::Request& request) const;

  std::string token_;
  std::string cookie_name_;  ///< Cookies know no ports: two gateways of one host need two names.
  std::string cookie_value_;
  std::string page_key_;
};

}  // namespace hearth::gateway
