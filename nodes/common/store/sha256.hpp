#pragma once
// SHA-256 by OpenSSL, as the lower-case hexadecimal text that S3 and apt use.

#include "messages/base/types.hpp"

#include <memory>
#include <string>

struct evp_md_ctx_st;

namespace hearth::store {

class Sha256 {
 public:
  Sha256();

  void add(BytesView bytes);
  /// Returns the hash of all that was added, and starts anew.
  [[nodiscard]] std::string finish();

 private:
  std::unique_ptr<evp_md_ctx_st, void (*)(evp_md_ctx_st*)> context_;
};

[[nodiscard]] std::string sha256_hex(BytesView bytes);

}  // namespace hearth::store
