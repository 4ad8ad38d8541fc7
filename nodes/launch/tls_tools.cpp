#include "nodes/launch/tls_tools.hpp"

#include "nodes/common/client/ready_probe.hpp"
#include "nodes/common/support/files.hpp"

#include <array>
#include <fmt/format.h>
#include <memory>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

namespace hearth::cli::up {
namespace {

template <class T>
using Owned = std::unique_ptr<T, void (*)(T*)>;

constexpr Millis read_patience{2000};
constexpr std::size_t answer_bytes_max = 64U << 10U;
constexpr long day_s = 86'400;

/// A client that accepts only a certificate for `host` below `root`. Empty if `root` is no PEM.
Owned<SSL> verifying_client(const std::string& host, const std::string& root) {
  const Owned<SSL_CTX> context(SSL_CTX_new(TLS_client_method()), SSL_CTX_free);
  const Owned<BIO> pem(BIO_new_mem_buf(root.c_str(), -1), BIO_free_all);
  const Owned<X509> trusted(PEM_read_bio_X509(pem.get(), nullptr, nullptr, nullptr), X509_free);
  if (!context || !trusted ||
      X509_STORE_add_cert(SSL_CTX_get_cert_store(context.get()), trusted.get()) != 1) {
    return {nullptr, SSL_free};
  }
  SSL_CTX_set_verify(context.get(), SSL_VERIFY_PEER, nullptr);
  Owned<SSL> client(SSL_new(context.get()), SSL_free);
  if (!client || SSL_set1_host(client.get(), host.c_str()) != 1 ||
      SSL_set_tlsext_host_name(client.get(), host.c_str()) != 1) {
    client.reset();
  }
  return client;
}

/// Empty if OpenSSL fails.
Owned<X509> self_signed(EVP_PKEY* key) {
  Owned<X509> made(X509_new(), X509_free);
  const Owned<X509_EXTENSION> names(
      X509V3_EXT_conf_nid(nullptr, nullptr, NID_subject_alt_name, "DNS:localhost,IP:127.0.0.1"),
      X509_EXTENSION_free);
  auto* certificate = made.get();
  const bool is_made =
      certificate != nullptr && names && X509_set_version(certificate, X509_VERSION_3) == 1 &&
      ASN1_INTEGER_set(X509_get_serialNumber(certificate), 1) == 1 &&
      X509_gmtime_adj(X509_getm_notBefore(certificate), -day_s) != nullptr &&
      X509_gmtime_adj(X509_getm_notAfter(certificate), 365 * day_s) != nullptr &&
      X509_NAME_add_entry_by_txt(X509_get_subject_name(certificate), "CN", MBSTRING_ASC,
                                 reinterpret_cast<const unsigned char*>("localhost"), -1, -1,
                                 0) == 1 &&
      X509_set_issuer_name(certificate, X509_get_subject_name(certificate)) == 1 &&
      X509_set_pubkey(certificate, key) == 1 && X509_add_ext(certificate, names.get(), -1) == 1 &&
      X509_sign(certificate, key, EVP_sha256()) > 0;
  if (!is_made) {
    made.reset();
  }
  return made;
}

std::string_view text_in(BIO* memory) {
  char* text = nullptr;
  const auto size = BIO_get_mem_data(memory, &text);
  return {text, static_cast<std::size_t>(size)};
}

}  // namespace

Result<std::string> fetch_https(const HttpsServer& server, const std::string& path) {
  const auto client =
      verifying_client(server.authority.substr(0, server.authority.rfind(':')), server.root);
  if (!client) {
    return Error{ErrorCode::certificate_invalid, "the CA file holds no certificate"};
  }
  const auto fd = connect_to(server.address, read_patience);
  if (!fd || SSL_set_fd(client.get(), fd.get()) != 1 || SSL_connect(client.get()) != 1) {
    const auto verdict = SSL_get_verify_result(client.get());
    return verdict == X509_V_OK
               ? Error{ErrorCode::unreachable, "the TLS handshake was not completed"}
               : Error{ErrorCode::certificate_invalid, X509_verify_cert_error_string(verdict)};
  }
  const auto request =
      fmt::format("GET {} HTTP/1.1\r\nHost: {}\r\nHearth-Page: 1\r\nConnection: close\r\n\r\n",
                  path, server.authority);
  std::string answer;
  std::array<char, 16384> buffer{};
  std::size_t count = 0;
  const bool is_sent = SSL_write_ex(client.get(), request.data(), request.size(), &count) == 1;
  while (is_sent && answer.size() < answer_bytes_max &&
         SSL_read_ex(client.get(), buffer.data(), buffer.size(), &count) == 1) {
    answer.append(buffer.data(), count);
  }
  const auto head_end = answer.find("\r\n\r\n");
  if (!answer.starts_with("HTTP/1.1 200") || head_end == std::string::npos) {
    return Error{ErrorCode::unreachable,
                 fmt::format("the answer was '{}'", answer.substr(0, answer.find('\r')))};
  }
  return answer.substr(head_end + 4);
}

Result<void> write_loopback_certificate(const std::filesystem::path& certificate,
                                        const std::filesystem::path& key) {
  const Owned<EVP_PKEY> pair(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"), EVP_PKEY_free);
  const auto made = pair ? self_signed(pair.get()) : Owned<X509>(nullptr, X509_free);
  const Owned<BIO> public_pem(BIO_new(BIO_s_mem()), BIO_free_all);
  const Owned<BIO> private_pem(BIO_new(BIO_s_mem()), BIO_free_all);
  if (!made || PEM_write_bio_X509(public_pem.get(), made.get()) != 1 ||
      PEM_write_bio_PrivateKey(private_pem.get(), pair.get(), nullptr, nullptr, 0, nullptr,
                               nullptr) != 1) {
    return Error{ErrorCode::disk_failed, "OpenSSL could not make a certificate"};
  }
  const auto written = write_file(key, text_in(private_pem.get()), 0600);
  return written ? write_file(certificate, text_in(public_pem.get()), 0644) : written;
}

}  // namespace hearth::cli::up
