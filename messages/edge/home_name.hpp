#pragma once
// The host name LABEL.DOMAIN under which browsers reach a home through an edge.

#include "messages/base/ids.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace hearth::edge {

/// The first half of a home's id, which is a hash of its key. It says nothing about the account.
using HomeLabel = FixedBytes<struct HomeLabelTag, 16>;

inline constexpr std::size_t label_characters = 26;
/// With the label and a dot, a name then fits the 64 bytes of a certificate's common name.
inline constexpr std::size_t domain_bytes_max = 37;

/// Where the edges of a service listen.
struct EdgeService {
  std::string domain;  ///< Lower case. Empty: the service has no edge.
  std::uint16_t port = 443;
  friend bool operator==(const EdgeService&, const EdgeService&) = default;
};

[[nodiscard]] HomeLabel label_of(const NodeId& home);

/// Whether `text` is a lower-case DNS name of at most `domain_bytes_max` bytes, and no IP address.
[[nodiscard]] bool is_domain(std::string_view text);

/// LABEL.DOMAIN, with the label in lower-case base 32 (RFC 4648) without padding.
[[nodiscard]] std::string host_name_of(const NodeId& home, std::string_view domain);

/// "https://LABEL.DOMAIN", with the port unless it is 443.
[[nodiscard]] std::string url_of(const NodeId& home, const EdgeService& service);

/// The label of a lower-case `host` that is directly below `domain`, or nothing.
[[nodiscard]] std::optional<HomeLabel> label_in(std::string_view host, std::string_view domain);

}  // namespace hearth::edge
