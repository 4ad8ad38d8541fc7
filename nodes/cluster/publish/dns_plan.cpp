#include "nodes/cluster/publish/dns_plan.hpp"

#include "messages/base/address_range.hpp"
#include "messages/base/text.hpp"
#include "nodes/cluster/admin/edge_domain.hpp"
#include "nodes/common/http/public_url.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/network/address.hpp"
#include "nodes/common/support/network/public_address.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <fmt/format.h>
#include <fstream>

namespace hearth::cli {
namespace {

Result<void> add_edge(DnsRegion& region, const std::string& host) {
  const auto bare = host.starts_with('[') ? host.substr(1, host.size() - 2) : host;
  const auto found = published_addresses(bare);
  region.addresses.insert(found.begin(), found.end());
  if (found.empty()) {
    return Error{ErrorCode::not_found,
                 fmt::format("'{}' has no IP address: give one with --edge {}=IP, and the edges' "
                             "port as --domain DOMAIN:PORT",
                             host, region.name)};
  }
  return {};
}

Result<void> add_network(DnsRegion& region, const std::string& text) {
  const auto range = AddressRange::parse(text);
  if (!range) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("'{}' is no network: write it like 192.0.2.0/24", text)};
  }
  const auto first = range->address();
  const auto slash = text.find('/');
  const auto* whole = first.find(':') == std::string::npos ? "/32" : "/128";
  region.networks.push_back(first + (slash == std::string::npos ? whole : text.substr(slash)));
  return {};
}

std::optional<double> degrees_in(std::string_view text, double most) {
  text = http::trimmed(text);
  double value = 0;
  const auto [end, failure] = std::from_chars(text.data(), text.data() + text.size(), value);
  const bool is_good =
      failure == std::errc{} && end == text.data() + text.size() && std::abs(value) <= most;
  return is_good ? std::optional(value) : std::nullopt;
}

Result<void> set_location(DnsRegion& region, const std::string& text) {
  const auto comma = text.find(',');
  const auto latitude = degrees_in(text.substr(0, comma), 90);
  const auto longitude = degrees_in(text.substr(comma + 1), 180);
  if (comma == std::string::npos || !latitude || !longitude) {
    return Error{
        ErrorCode::value_invalid,
        fmt::format("'{}' is no location: give latitude and longitude, like 50.1,8.7", text)};
  }
  region.location = Location{*latitude, *longitude};
  return {};
}

DnsRegion* region_named(std::vector<DnsRegion>& regions, std::string_view name) {
  const auto found = std::find_if(regions.begin(), regions.end(),
                                  [name](const auto& region) { return region.name == name; });
  return found == regions.end() ? nullptr : &*found;
}

/// Gives each REGION=VALUE to `take`.
Result<void> assign(std::vector<DnsRegion>& regions, const std::vector<std::string>& entries,
                    Result<void> (*take)(DnsRegion&, const std::string&)) {
  for (const auto& entry : entries) {
    const auto equals = entry.find('=');
    auto* region = region_named(regions, ascii_lower(http::trimmed(entry.substr(0, equals))));
    if (equals == std::string::npos || region == nullptr) {
      std::string known;
      for (const auto& each : regions) {
        known += " " + each.name;
      }
      return Error{ErrorCode::value_invalid,
                   fmt::format("'{}' must begin with REGION=; the regions with a super-peer are:{}",
                               entry, known)};
    }
    HEARTH_TRY(take(*region, std::string(http::trimmed(entry.substr(equals + 1)))));
  }
  return {};
}

/// A server of `hearth serve` has its edge at the address of its super-peer.
Result<void> add_listed_hosts(DnsRegion& region, const seal::NodeList& nodes) {
  for (const auto& node : nodes.nodes) {
    if (node.role != Role::super_peer || node.region != region.name) {
      continue;
    }
    HEARTH_TRY(add_edge(region, node.control.front().host));
  }
  return {};
}

Result<void> check_regions(const std::vector<DnsRegion>& regions, bool has_geoip) {
  if (regions.empty()) {
    return Error{ErrorCode::value_invalid, "the node list has no super-peer: start one first"};
  }
  std::set<std::string> networks;
  for (const auto& region : regions) {
    if (!region.location && has_geoip) {
      return Error{ErrorCode::value_invalid,
                   fmt::format("--geoip needs --location {}=LATITUDE,LONGITUDE", region.name)};
    }
    for (const auto& network : region.networks) {
      if (!networks.insert(network).second) {
        return Error{ErrorCode::value_invalid, fmt::format("{} is given twice", network)};
      }
    }
  }
  return {};
}

/// gdnsd does not start without its database. Source: the MaxMind DB format, "Database Metadata".
Result<void> check_geoip(const std::string& path) {
  constexpr std::streamoff metadata_bytes_max = 128 << 10;
  std::ifstream file(path, std::ios::binary | std::ios::ate);
  file.seekg(std::max<std::streamoff>(file.tellg() - metadata_bytes_max, 0));
  std::string end(metadata_bytes_max, '\0');
  file.read(end.data(), metadata_bytes_max);
  if (!path.empty() && end.find("\xab\xcd\xefMaxMind.com") == std::string::npos) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("{} is missing or is no MaxMind database: give --geoip the unpacked "
                             ".mmdb file",
                             path)};
  }
  return {};
}

Result<void> add_servers(DnsPlan& plan, const DnsFlags& flags) {
  for (auto name : flags.nameservers) {
    if (name.ends_with('.')) {
      name.pop_back();
    }
    const auto parsed = http::PublicUrl::parse(name);
    if (!parsed || numeric_address({parsed.value().host, 1}) || name.find(':') != name.npos ||
        ("." + parsed.value().host).ends_with("." + plan.domain)) {
      return Error{ErrorCode::value_invalid,
                   fmt::format("'{}' cannot be a name server: give a DNS name outside of {}", name,
                               plan.domain)};
    }
    plan.nameservers.push_back(parsed.value().host);
  }
  if (plan.nameservers.empty()) {
    plan.nameservers.emplace_back(unnamed_server);
  }
  for (const auto& text : flags.listen) {
    const auto endpoint =
        numeric_address({text, 1}) ? Result(seal::Endpoint{text, 53}) : parse_endpoint(text);
    if (!endpoint || !numeric_address(endpoint.value())) {
      return Error{ErrorCode::value_invalid,
                   fmt::format("gdnsd cannot listen on '{}': give IP or IP:PORT", text)};
    }
    plan.listen.push_back(to_text(endpoint.value()));
  }
  return {};
}

}  // namespace

Result<DnsPlan> plan_dns(const seal::NodeList& nodes, const DnsFlags& flags) {
  HEARTH_TRY_VALUE(service, parse_edge_domain(flags.domain));
  DnsPlan plan{service.domain, service.port, nodes.serial};
  for (const auto& node : nodes.nodes) {
    if (node.role == Role::super_peer && region_named(plan.regions, node.region) == nullptr) {
      plan.regions.push_back({node.region});
    }
  }
  HEARTH_TRY(assign(plan.regions, flags.edges, add_edge));
  HEARTH_TRY(assign(plan.regions, flags.networks, add_network));
  HEARTH_TRY(assign(plan.regions, flags.locations, set_location));
  HEARTH_TRY(check_regions(plan.regions, !flags.geoip.empty()));
  HEARTH_TRY(check_geoip(flags.geoip));
  HEARTH_TRY(add_servers(plan, flags));
  for (auto& region : plan.regions) {
    HEARTH_TRY(region.addresses.empty() ? add_listed_hosts(region, nodes) : Result<void>());
  }
  std::error_code ignored;
  plan.geoip = std::filesystem::absolute(flags.geoip, ignored);
  plan.run_folder = std::filesystem::absolute(flags.run_folder, ignored);
  return plan;
}

}  // namespace hearth::cli
