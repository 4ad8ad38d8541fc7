#pragma once

#include "messages/base/address_range.hpp"
#include "messages/base/result.hpp"
#include "messages/seal/endpoint.hpp"
#include "nodes/cluster/fleet/fleet_options.hpp"
#include "nodes/common/process/node_options.hpp"
#include "nodes/common/support/program/stop_signals.hpp"

#include <filesystem>
#include <string>
#include <vector>

namespace hearth::cli {

struct EdgeOptions {
  NodeOptions node;                    ///< Its data folder has the role "edge".
  std::vector<seal::Endpoint> listen;  ///< For browsers.
  std::filesystem::path permit;        ///< Holds what `seal::sign_edge_permit` returned.
  std::filesystem::path site_certificate = {};
  std::filesystem::path site_key = {};
  MemberOptions member = {};
  std::string site_acme_thumbprint = {};
  std::vector<AddressRange> trusted_proxies = {};  ///< They send PROXY headers to `listen`.
  std::vector<seal::Endpoint> site_listen = {};    ///< Further ports, without such headers.
  bool site_gets_certificate = false;              ///< By ACME, unless `site_certificate` is set.
};

/// Reads addresses, CIDR ranges and "localhost". Errors: `value_invalid`.
[[nodiscard]] Result<std::vector<AddressRange>> parse_trusted_proxies(
    const std::vector<std::string>& texts);

/// Runs an edge until it is asked to stop. Errors: see roles.hpp; `certificate_invalid`.
[[nodiscard]] Result<void> run_edge(const EdgeOptions& options, StopSignals& stop);

}  // namespace hearth::cli
