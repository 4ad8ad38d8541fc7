#include "nodes/common/support/network/trusted_roots.hpp"

#include <cstdlib>
#include <initializer_list>
#include <unistd.h>

namespace hearth {

const char* trusted_roots_file() {
  // Source: Go's crypto/x509, so that lego trusts the same.
  for (const char* file : std::initializer_list<const char*>{
           std::getenv("SSL_CERT_FILE"), "/etc/ssl/certs/ca-certificates.crt",
           "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem",
           "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", "/etc/ssl/cert.pem"}) {
    if (file != nullptr && ::access(file, R_OK) == 0) {
      return file;
    }
  }
  return nullptr;
}

}  // namespace hearth
