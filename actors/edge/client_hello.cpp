#include "actors/edge/client_hello.hpp"

#include "messages/base/text.hpp"

#include <algorithm>
#include <cstdint>
#include <string_view>

namespace hearth::edge {

namespace {

constexpr std::size_t record_header_bytes = 5;
constexpr std::size_t message_header_bytes = 4;
constexpr std::size_t version_and_random_bytes = 2 + 32;
constexpr std::uint8_t handshake_record = 22;
constexpr std::uint8_t tls_major_version = 3;
constexpr std::uint8_t client_hello_message = 1;
constexpr std::size_t server_name_extension = 0;
constexpr std::size_t alpn_extension = 16;
constexpr std::string_view acme_protocol = "acme-tls/1";

/// Reads the big-endian numbers and vectors of TLS. A read past the end gives nothing and clears
/// `is_good`, which all readers of one message share.
class TlsReader {
 public:
  TlsReader(BytesView bytes, bool& is_good) : rest_(bytes), is_good_(&is_good) {}

  BytesView take(std::size_t size) {
    *is_good_ = *is_good_ && size <= rest_.size();
    const auto taken = rest_.first(*is_good_ ? size : 0);
    rest_ = rest_.subspan(taken.size());
    return taken;
  }
  std::size_t number(std::size_t size) {
    std::size_t value = 0;
    for (const auto byte : take(size)) {
      value = (value << 8U) | byte;
    }
    return value;
  }
  TlsReader vector(std::size_t length_size) { return {take(number(length_size)), *is_good_}; }
  [[nodiscard]] bool has_more() const { return *is_good_ && !rest_.empty(); }
  [[nodiscard]] std::string text() const { return {rest_.begin(), rest_.end()}; }

 private:
  BytesView rest_;
  bool* is_good_;
};

Error not_a_hello() {
  return {ErrorCode::message_malformed, "it is no TLS ClientHello"};
}

Error hello_too_long() {
  return {ErrorCode::frame_oversized, "the ClientHello is too long"};
}

/// Returns the host name in an SNI extension (RFC 6066, 3), whose list can hold only one, or "".
std::string read_server_name(TlsReader extension) {
  auto names = extension.vector(2);
  const bool is_host_name = names.number(1) == 0;
  auto name = is_host_name ? ascii_lower(names.vector(2).text()) : std::string();
  if (name.ends_with('.')) {
    name.pop_back();
  }
  return name;
}

/// Whether the ALPN extension (RFC 7301, 3.1) lists the protocol acme-tls/1.
bool offers_acme(TlsReader extension) {
  bool is_offered = false;
  for (auto protocols = extension.vector(2); protocols.has_more();) {
    is_offered = protocols.vector(1).text() == acme_protocol || is_offered;
  }
  return is_offered;
}

Result<std::optional<ClientHello>> read_hello(BytesView body) {
  bool is_good = true;
  TlsReader reader(body, is_good);
  reader.take(version_and_random_bytes);
  reader.vector(1);  // The session id.
  reader.vector(2);  // The cipher suites.
  reader.vector(1);  // The compression methods.
  ClientHello hello;
  std::size_t names = 0;
  // A TLS 1.2 ClientHello may have no extensions at all.
  for (auto extensions = reader.has_more() ? reader.vector(2) : reader; extensions.has_more();) {
    const auto type = extensions.number(2);
    const auto extension = extensions.vector(2);
    if (type == server_name_extension) {
      ++names;
      hello.server_name = read_server_name(extension);
    } else if (type == alpn_extension) {
      hello.is_acme = offers_acme(extension);
    }
  }
  if (!is_good || reader.has_more() || names > 1) {
    return not_a_hello();
  }
  return std::optional(hello);
}

}  // namespace

Result<std::optional<ClientHello>> ClientHelloReader::feed(BytesView bytes) {
  received_.insert(received_.end(), bytes.begin(), bytes.end());
  for (bool is_complete = true; parsed_ < received_.size();) {
    TlsReader record(BytesView(received_).subspan(parsed_), is_complete);
    if (record.number(1) != handshake_record ||
        (record.number(1) != tls_major_version && is_complete)) {
      return not_a_hello();
    }
    record.take(1);  // The minor version.
    const auto size = record.number(2);
    if (is_complete && (size == 0 || size > hello_bytes_max)) {
      return size == 0 ? not_a_hello() : hello_too_long();
    }
    const auto fragment = record.take(size);
    if (!is_complete) {
      break;
    }
    parsed_ += record_header_bytes + size;
    message_.insert(message_.end(), fragment.begin(), fragment.end());

    bool has_message = true;
    TlsReader message(message_, has_message);
    if (message.number(1) != client_hello_message) {
      return not_a_hello();
    }
    const auto length = message.number(3);
    if (message_header_bytes + length > hello_bytes_max) {
      return hello_too_long();
    }
    if (const auto body = message.take(length); has_message) {
      return read_hello(body);
    }
  }
  if (received_.size() >= received_bytes_max) {
    return hello_too_long();
  }
  return std::optional<ClientHello>();
}

}  // namespace hearth::edge
