#pragma once

#include "nodes/common/http/tls_certificate.hpp"
#include "nodes/common/http/transport.hpp"

#include <memory>
#include <openssl/bio.h>
#include <string>

namespace hearth::http {

/// TlsTransport is the server's end of a TLS connection. Call `handshake` first.
///
/// Records collect in one buffer, which the socket takes in large writes. Unlike OpenSSL's own
/// socket BIO, it cannot raise SIGPIPE.
class TlsTransport final : public Transport {
 public:
  static constexpr std::size_t record_bytes = 16U << 10U;

  TlsTransport(Socket socket, std::string peer, std::shared_ptr<ConnectionBudget> budget);

  void handshake(const TlsCertificate& certificate, Done done);
  /// Whether ALPN chose HTTP/2.
  [[nodiscard]] bool speaks_http2() const;

  /// Adds plain text to the output. Small pieces share a record; whole records are not copied.
  void encrypt(std::string_view bytes);
  /// The bytes that wait for `flush`.
  [[nodiscard]] std::size_t queued() const { return staged_.size() + output_.size() - sent_; }
  /// Sends the output. It counts as the pending write.
  void flush(Done done);

  void read(Received received) override;
  void write(const Parts& parts, Done done) override;
  void rest() override;
  void linger(std::size_t bytes_max, std::function<void()> ended) override;
  [[nodiscard]] bool is_plain() const override { return false; }

 private:
  static const BIO_METHOD* bio_method();
  int receive_into(BIO* bio, char* buffer, int size);

  [[nodiscard]] std::shared_ptr<TlsTransport> shared();
  void when_readable(std::function<void(bool is_ok)> then);
  void continue_handshake(const Done& done);
  void decrypt(const Received& received);
  void seal(std::string_view bytes);
  void seal_staged();
  /// Returns whether output is left because the socket is full.
  bool send_output();

  std::unique_ptr<SSL, void (*)(SSL*)> ssl_;
  std::string staged_;  ///< Plain text, less than a record.
  std::string output_;  ///< Records.
  std::size_t sent_ = 0;
  bool may_call_recv_ = false;  ///< Once for each turn of the loop, so that others get theirs.
  bool wants_input_ = false;    ///< What OpenSSL has buffered is no whole record.
  bool has_failed_ = false;
  bool is_lingering_ = false;
};

}  // namespace hearth::http
