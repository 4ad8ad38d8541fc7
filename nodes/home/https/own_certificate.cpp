#include "nodes/home/https/own_certificate.hpp"

#include "nodes/common/support/files/text_file.hpp"

#include <fmt/format.h>

namespace hearth::https {

OwnCertificate::OwnCertificate(const OwnOptions& options)
    : chain_path_(options.certificate),
      key_path_(options.key.empty() ? options.certificate : options.key),
      chain_watch_(chain_path_),
      key_watch_(key_path_) {
  load();
}

void OwnCertificate::poll() {
  const bool has_new_chain = chain_watch_.changed();
  if (key_watch_.changed() || has_new_chain || error_) {
    load();
  }
}

void OwnCertificate::load() {
  constexpr std::size_t file_bytes_max = 1U << 20U;
  const bool is_one_file = key_path_ == chain_path_;
  const auto chain = read_text_file(chain_path_, file_bytes_max);
  const auto key = is_one_file ? Result(std::string()) : read_text_file(key_path_, file_bytes_max);
  if (!chain) {
    error_ = chain.error();
    return;
  }
  if (!key) {
    error_ = key.error();
    return;
  }
  const auto parsed = http::TlsCertificate::parse(key.value() + "\n" + chain.value());
  if (!parsed) {
    error_ = Error{ErrorCode::value_invalid,
                   fmt::format("{} ({}): {}", chain_path_.string(),
                               is_one_file ? "without home.tls_key" : "key " + key_path_.string(),
                               parsed.error().detail)};
    return;
  }
  current_ = parsed.value();
  error_.reset();
}

}  // namespace hearth::https
