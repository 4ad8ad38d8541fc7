#pragma once

#include "messages/base/result.hpp"
#include "messages/seal/node_list.hpp"

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace hearth::cli {

/// Stands in the zone until the operator names the machines. Source: RFC 6761, 6.4.
inline constexpr const char* unnamed_server = "ns.invalid";

/// The flags of `dns generate`, as they were typed.
struct DnsFlags {
  std::string domain;
  std::vector<std::string> edges;        ///< REGION=HOST
  std::vector<std::string> networks;     ///< REGION=CIDR
  std::vector<std::string> locations;    ///< REGION=LATITUDE,LONGITUDE
  std::vector<std::string> nameservers;  ///< NAME
  std::vector<std::string> listen;       ///< IP or IP:PORT
  std::string geoip;
  std::string run_folder;
};

struct Location {
  double latitude = 0;
  double longitude = 0;
};

struct DnsRegion {
  std::string name;
  std::set<std::string> addresses = {};  ///< Of its edges.
  std::vector<std::string> networks = {};
  std::optional<Location> location = {};
};

/// Checked values, none of which needs quoting except the two paths.
struct DnsPlan {
  std::string domain;
  std::uint16_t edge_port = 0;
  std::uint64_t serial = 0;
  std::vector<DnsRegion> regions = {};  ///< Those with a super-peer, in the order of the list.
  std::vector<std::string> nameservers = {};
  std::vector<std::string> listen = {};
  std::string geoip = {};
  std::string run_folder = {};
};

/// Blocks while it looks up host names. Errors: `value_invalid`, `not_found`.
[[nodiscard]] Result<DnsPlan> plan_dns(const seal::NodeList& nodes, const DnsFlags& flags);

}  // namespace hearth::cli
