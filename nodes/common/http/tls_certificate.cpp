#include "nodes/common/http/tls_certificate.hpp"

#include "messages/base/address_range.hpp"
#include "nodes/common/http/text.hpp"

#include <algorithm>
#include <ctime>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <vector>

namespace hearth::http {

namespace {

using BioPtr = std::unique_ptr<BIO, decltype(&BIO_free)>;
using KeyPtr = std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)>;
using X509Ptr = std::unique_ptr<X509, decltype(&X509_free)>;

/// AES-128 comes first because it is the cheapest; clients without AES hardware get ChaCha20.
constexpr const char* tls13_ciphers =
    "TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1305_SHA256";
constexpr const char* tls12_ciphers = "ECDHE+AES128+AESGCM:ECDHE+AESGCM:ECDHE+CHACHA20";
constexpr long ticket_lifetime_s = 24L * 3600;

/// OpenSSL would otherwise ask on the terminal.
int give_no_password(char* /*buffer*/, int /*size*/, int /*is_writing*/, void* /*data*/) {
  return -1;
}

/// Undoes what pasting and `cat` do: indentation, and two blocks on one line.
std::string tidy_pem(std::string_view pem) {
  std::string tidy;
  while (!pem.empty()) {
    const auto joint = pem.substr(0, pem.find_first_of("\r\n")).find("-----BEGIN", 1);
    const auto end = std::min({joint, pem.find_first_of("\r\n"), pem.size()});
    if (const auto line = trimmed(pem.substr(0, end)); !line.empty()) {
      tidy.append(line).append("\n");
    }
    pem.remove_prefix(std::max<std::size_t>(end, 1));
  }
  return tidy;
}

BioPtr reader_of(const std::string& pem) {
  return {BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())), &BIO_free};
}

std::vector<X509Ptr> certificates_in(const std::string& pem) {
  std::vector<X509Ptr> found;
  const auto reader = reader_of(pem);
  while (auto* next = PEM_read_bio_X509(reader.get(), nullptr, &give_no_password, nullptr)) {
    found.emplace_back(next, &X509_free);
  }
  return found;
}

int select_protocol(SSL* /*ssl*/, const unsigned char** chosen, unsigned char* chosen_size,
                    const unsigned char* offered, unsigned offered_size) {
  static constexpr std::string_view ours = "\x02h2\x08http/1.1";
  unsigned char* match = nullptr;
  if (SSL_select_next_proto(&match, chosen_size,
                            reinterpret_cast<const unsigned char*>(ours.data()), ours.size(),
                            offered, offered_size) != OPENSSL_NPN_NEGOTIATED) {
    return SSL_TLSEXT_ERR_NOACK;
  }
  *chosen = match;
  return SSL_TLSEXT_ERR_OK;
}

bool configure(SSL_CTX* context) {
  SSL_CTX_set_options(context, SSL_OP_NO_RENEGOTIATION | SSL_OP_NO_COMPRESSION |
                                   SSL_OP_CIPHER_SERVER_PREFERENCE | SSL_OP_PRIORITIZE_CHACHA);
  SSL_CTX_set_read_ahead(context, 1);
  // Sessions resume by tickets alone, so a stranger leaves no state behind.
  SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_timeout(context, ticket_lifetime_s);
  SSL_CTX_set_alpn_select_cb(
      context,
      [](auto* ssl, auto* chosen, auto* size, const auto* offered, unsigned count, void*) {
        return select_protocol(ssl, chosen, size, offered, count);
      },
      nullptr);
  return SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION) == 1 &&
         SSL_CTX_set_ciphersuites(context, tls13_ciphers) == 1 &&
         SSL_CTX_set_cipher_list(context, tls12_ciphers) == 1;
}

Result<std::shared_ptr<SSL_CTX>> context_of(const std::string& pem) {
  const auto invalid = [](const std::string& why) { return Error{ErrorCode::value_invalid, why}; };
  auto chain = certificates_in(pem);
  if (chain.empty()) {
    return invalid(
        "there is no PEM certificate (-----BEGIN CERTIFICATE-----); convert a DER or "
        "PKCS#12 file with openssl first");
  }
  const KeyPtr key(
      PEM_read_bio_PrivateKey(reader_of(pem).get(), nullptr, &give_no_password, nullptr),
      &EVP_PKEY_free);
  if (!key) {
    return invalid(pem.find("ENCRYPTED") == std::string::npos
                       ? "there is no PEM private key (-----BEGIN PRIVATE KEY-----)"
                       : "the private key has a passphrase; remove it with `openssl pkey`");
  }
  const auto leaf = std::find_if(chain.begin(), chain.end(), [&key](const X509Ptr& each) {
    return X509_check_private_key(each.get(), key.get()) == 1;
  });
  if (leaf == chain.end()) {
    return invalid("the private key does not belong to the certificate");
  }
  ERR_clear_error();
  std::shared_ptr<SSL_CTX> context(SSL_CTX_new(TLS_server_method()), &SSL_CTX_free);
  bool is_ok = context && configure(context.get()) &&
               SSL_CTX_use_certificate(context.get(), leaf->get()) == 1 &&
               SSL_CTX_use_PrivateKey(context.get(), key.get()) == 1;
  for (const auto& other : chain) {
    is_ok = is_ok && (X509_cmp(other.get(), leaf->get()) == 0 ||
                      SSL_CTX_add1_chain_cert(context.get(), other.get()) == 1);
  }
  if (!is_ok) {
    const char* reason = ERR_reason_error_string(ERR_peek_error());
    return invalid(std::string("OpenSSL refuses it: ") + (reason != nullptr ? reason : "unknown"));
  }
  return context;
}

WallTime wall_time_of(const ASN1_TIME* time) {
  std::tm parts{};
  ASN1_TIME_to_tm(time, &parts);
  return WallTime(std::chrono::seconds(::timegm(&parts)));
}

}  // namespace

Result<std::shared_ptr<const TlsCertificate>> TlsCertificate::parse(std::string_view pem) {
  const auto context = context_of(tidy_pem(pem));
  ERR_clear_error();
  HEARTH_TRY(context);
  return std::make_shared<const TlsCertificate>(context.value());
}

WallTime TlsCertificate::not_before() const {
  return wall_time_of(X509_get0_notBefore(SSL_CTX_get0_certificate(context())));
}

WallTime TlsCertificate::not_after() const {
  return wall_time_of(X509_get0_notAfter(SSL_CTX_get0_certificate(context())));
}

bool TlsCertificate::covers(const std::string& host) const {
  auto* leaf = SSL_CTX_get0_certificate(context());
  const auto literal = AddressRange::parse(host);
  return (literal && X509_check_ip_asc(leaf, literal->address().c_str(), 0) == 1) ||
         X509_check_host(leaf, host.data(), host.size(), 0, nullptr) == 1;
}

}  // namespace hearth::http
