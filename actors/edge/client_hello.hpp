#pragma once

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"

#include <cstddef>
#include <optional>
#include <string>

namespace hearth::edge {

/// The fields of a TLS ClientHello that an edge needs to route the connection.
struct ClientHello {
  std::string server_name;  ///< The SNI host name in lower case, without a final dot, or "".
  bool is_acme = false;     ///< The client offers ALPN acme-tls/1: a CA's challenge (RFC 8737).
  friend bool operator==(const ClientHello&, const ClientHello&) = default;
};

/// ClientHelloReader gathers the first message of a TLS connection (RFC 8446, 4.1.2), which may
/// come in any number of TCP segments and TLS records. Its time is linear in the bytes.
class ClientHelloReader {
 public:
  static constexpr std::size_t hello_bytes_max = 16U << 10U;
  /// The limit on all bytes received, including the headers of the TLS records.
  static constexpr std::size_t received_bytes_max = 20U << 10U;

  /// Pass at most `room()` bytes. Returns the hello once it is complete. Call it no more after a
  /// hello or an error. Errors: `message_malformed`, `frame_oversized`.
  [[nodiscard]] Result<std::optional<ClientHello>> feed(BytesView bytes);

  [[nodiscard]] std::size_t room() const { return received_bytes_max - received_.size(); }
  [[nodiscard]] const Bytes& received() const { return received_; }

 private:
  Bytes received_;
  std::size_t parsed_ = 0;  ///< Bytes of `received_` in complete records.
  Bytes message_;           ///< The payloads of the complete records, joined.
};

}  // namespace hearth::edge
