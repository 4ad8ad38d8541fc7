#pragma once
// TLS ClientHellos, built by hand from RFC 8446.

#include "messages/base/types.hpp"

#include <algorithm>
#include <string>
#include <vector>

namespace hearth::test {

inline Bytes operator+(Bytes left, const Bytes& right) {
  left.insert(left.end(), right.begin(), right.end());
  return left;
}

inline Bytes tls_vector(std::size_t length_bytes, const Bytes& content) {
  Bytes length;
  for (auto left = length_bytes; left > 0; --left) {
    length.push_back(static_cast<std::uint8_t>(content.size() >> (8 * (left - 1))));
  }
  return length + content;
}

inline Bytes name_extension(const std::string& name) {
  return Bytes{0, 0} +
         tls_vector(2, tls_vector(2, Bytes{0} + tls_vector(2, {name.begin(), name.end()})));
}

inline Bytes alpn_extension(const std::vector<std::string>& protocols) {
  Bytes list;
  for (const auto& protocol : protocols) {
    list = list + tls_vector(1, {protocol.begin(), protocol.end()});
  }
  return Bytes{0, 16} + tls_vector(2, tls_vector(2, list));
}

inline Bytes padding_extension(std::size_t size) {
  return Bytes{0, 21} + tls_vector(2, Bytes(size));
}

/// The hello in records of at most `record_bytes` of content.
inline Bytes hello_with(const Bytes& extensions, std::size_t record_bytes = 16'384) {
  const auto body = Bytes{3, 3} + Bytes(32, 7) + tls_vector(1, Bytes(32, 8)) +
                    tls_vector(2, {0x13, 0x01}) + tls_vector(1, {0}) + tls_vector(2, extensions);
  const auto message = Bytes{1} + tls_vector(3, body);
  Bytes records;
  for (BytesView rest = message; !rest.empty();) {
    const auto part = rest.first(std::min(record_bytes, rest.size()));
    records = records + Bytes{22, 3, 1} + tls_vector(2, {part.begin(), part.end()});
    rest = rest.subspan(part.size());
  }
  return records;
}

}  // namespace hearth::test
