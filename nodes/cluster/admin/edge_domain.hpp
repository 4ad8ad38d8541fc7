#pragma once
// What operators do for an edge: name its domain and issue its permit.

#include "messages/base/result.hpp"
#include "messages/edge/home_name.hpp"

#include <filesystem>
#include <string>
#include <string_view>

namespace hearth::cli {

/// The name of the permit in an edge's data folder.
inline constexpr const char* edge_permit_file = "permit";

/// A zone says with this name and address that its answers depend on who asks. The address is of
/// RFC 5737, and nothing connects to it.
inline constexpr const char* geographic_label = "geographic";
inline constexpr const char* geographic_address = "192.0.2.0";

/// Reads DOMAIN or DOMAIN:PORT in any case. It may be written as an https URL, as a wildcard
/// record, or with a final dot. Errors: `value_invalid`.
[[nodiscard]] Result<edge::EdgeService> parse_edge_domain(
    std::string_view typed, std::uint16_t usual_port = edge::EdgeService{}.port);

/// Writes a permit for `edge` to `out`, signed with the keys in the data folder `issuer` of a
/// directory or super-peer, which may be running. Errors: `wrong_role`, and those of files.
[[nodiscard]] Result<void> issue_edge_permit(const std::filesystem::path& issuer,
                                             const NodeId& edge, const edge::EdgeService& service,
                                             const std::filesystem::path& out);

/// The line of a zone file that leads `name` to `host`, an IP address or a DNS name.
[[nodiscard]] std::string dns_record(std::string_view name, std::string_view host);

}  // namespace hearth::cli
