#pragma once

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"

#include <memory>
#include <openssl/types.h>
#include <string>
#include <string_view>

namespace hearth::http {

/// TlsCertificate is a certificate chain with its key, set up for TLS 1.2 and 1.3 with session
/// tickets and ALPN. Connections keep what they need of it, so it can be replaced at any time.
class TlsCertificate {
 public:
  /// `pem` holds an unencrypted private key and the chain, in any order and among other text.
  /// Errors: `value_invalid`; the detail says what is wrong and holds nothing of the key.
  [[nodiscard]] static Result<std::shared_ptr<const TlsCertificate>> parse(std::string_view pem);

  /// Takes over `context`, which has its certificate.
  explicit TlsCertificate(std::shared_ptr<SSL_CTX> context) : context_(std::move(context)) {}

  [[nodiscard]] WallTime not_before() const;
  [[nodiscard]] WallTime not_after() const;
  /// Whether it is valid for a host name or an IP address, as a URL has them.
  [[nodiscard]] bool covers(const std::string& host) const;
  [[nodiscard]] SSL_CTX* context() const { return context_.get(); }

 private:
  std::shared_ptr<SSL_CTX> context_;
};

}  // namespace hearth::http
