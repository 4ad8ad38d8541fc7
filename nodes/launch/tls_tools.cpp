#include "nodes/launch/tls_tools.hpp"

#include "nodes/common/client/http_transfer.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <fmt/format.h>
#include <memory>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

namespace hearth::cli::up {
namespace {

template <class T>
using Owned = std::unique_ptr<T, void (*)(T*)>;

constexpr Millis https_patience{2000};
constexpr std::size_t answer_bytes_max = 64U << 10U;
constexpr long day_s = 86'400;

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
  TransferRequest request;
  request.url = "https://" + server.authority + path;
  request.budget = https_patience;
  request.header = "Hearth-Page: 1";
  request.connect_to = to_text(server.address);
  request.trusted_root = server.root;
  const auto answer = transfer_whole(request, answer_bytes_max);
  if (!answer) {
    const auto& [code, detail] = answer.error();
    return Error{code == ErrorCode::certificate_invalid ? code : ErrorCode::unreachable, detail};
  }
  const auto& [head, body] = answer.value();
  if (head.status != 200) {
    return Error{ErrorCode::unreachable, fmt::format("the answer was '{}'", head.status_line)};
  }
  return body;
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
