#include "nodes/cluster/admin/edge_domain.hpp"

#include "messages/base/text.hpp"
#include "messages/seal/edge_permit.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/network/address.hpp"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>

namespace hearth::cli {
namespace {

/// `typed` in lower case, without the spaces, the scheme and the wildcard around it.
std::string bare_authority(std::string_view typed) {
  auto text = ascii_lower(typed);
  text.erase(0, text.find_first_not_of(" \t\r\n"));
  text.erase(text.find_last_not_of(" \t\r\n/") + 1);
  for (const std::string_view prefix : {"https://", "*", "."}) {
    text.erase(0, text.starts_with(prefix) ? prefix.size() : 0);
  }
  return text;
}

std::string what_is_wrong_with(const std::string& domain) {
  if (std::any_of(domain.begin(), domain.end(), [](unsigned char each) { return each > 127; })) {
    return "give an international name in its ASCII form, which begins with xn--";
  }
  if (domain.size() > edge::domain_bytes_max) {
    return fmt::format(
        "it may have at most {} characters, so that a home's name fits a certificate",
        edge::domain_bytes_max);
  }
  return "give a DNS name whose records you control, such as homes.example.net";
}

}  // namespace

Result<edge::EdgeService> parse_edge_domain(std::string_view typed, std::uint16_t usual_port) {
  const auto refused = [typed](const std::string& why) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("'{}' cannot be the domain of an edge: {}", typed, why)};
  };
  const auto text = bare_authority(typed);
  const auto colon = text.find(':');
  edge::EdgeService service{text.substr(0, colon), usual_port};
  if (service.domain.ends_with('.')) {
    service.domain.pop_back();
  }
  if (!edge::is_domain(service.domain) || text.find('/') != std::string::npos) {
    return refused(what_is_wrong_with(service.domain));
  }
  if (colon != std::string::npos) {
    const auto* last = text.data() + text.size();
    const auto [end, error] = std::from_chars(text.data() + colon + 1, last, service.port);
    if (error != std::errc() || end != last || service.port == 0) {
      return refused("a port is a number from 1 to 65535");
    }
  }
  return service;
}

Result<void> issue_edge_permit(const std::filesystem::path& issuer, const NodeId& edge,
                               const edge::EdgeService& service, const std::filesystem::path& out) {
  const auto role = role_of_folder(issuer);
  if (!role && role.error().code != ErrorCode::not_found) {
    return role.error();
  }
  if (!role || (role.value() != "directory" && role.value() != "super-peer")) {
    return Error{role ? ErrorCode::wrong_role : ErrorCode::not_found,
                 fmt::format("{} is not the data folder of a directory, super-peer or server: type "
                             "this on a server, and name its folder with --data",
                             issuer.string())};
  }
  HEARTH_TRY_VALUE(keys, load_identity(issuer / "identity"));
  return write_file(out, seal::sign_edge_permit(edge, service, keys), 0644);
}

std::string dns_record(std::string_view name, std::string_view host) {
  if (!numeric_address({std::string(host), 1})) {
    return fmt::format("{}.  CNAME  {}.", name, host);
  }
  return fmt::format("{}.  {}  {}", name, host.find(':') == std::string_view::npos ? "A" : "AAAA",
                     host);
}

}  // namespace hearth::cli
