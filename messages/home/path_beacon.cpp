#include "messages/home/path_beacon.hpp"

#include "messages/base/little_endian.hpp"
#include "messages/seal/digest.hpp"

#include <utility>

namespace hearth::home {

namespace {

constexpr std::size_t beacon_port_at = 6;

}  // namespace

Beacon make_beacon(const ExchangeKey& home, const seal::Endpoint& endpoint) {
  Bytes bytes{'H', 'L', 'A', 'N', 1, 0, 0, 0};
  put_le(&bytes[beacon_port_at], endpoint.port);
  auto covered = bytes;
  covered.insert(covered.end(), endpoint.host.begin(), endpoint.host.end());
  const auto tag = seal::mac(seal::SecretKey(home.bytes), covered);
  bytes.insert(bytes.end(), tag.bytes.begin(), tag.bytes.end());
  return {endpoint.host, std::move(bytes)};
}

std::optional<seal::Endpoint> read_beacon(const ExchangeKey& home, const Beacon& beacon) {
  if (beacon.bytes.size() != beacon_bytes) {
    return std::nullopt;
  }
  seal::Endpoint endpoint{beacon.source, get_le<std::uint16_t>(&beacon.bytes[beacon_port_at])};
  return seal::equal_in_constant_time(make_beacon(home, endpoint).bytes, beacon.bytes)
             ? std::optional(std::move(endpoint))
             : std::nullopt;
}

}  // namespace hearth::home
