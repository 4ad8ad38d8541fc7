#include "nodes/common/http/public_site.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/text.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace hearth::http {

namespace {

/// An entry of X-Forwarded-For. Some proxies append the client's port.
std::optional<AddressRange> forwarded_address(std::string_view entry) {
  if (entry.find('/') != std::string_view::npos) {
    return std::nullopt;
  }
  const auto whole = AddressRange::parse(entry);
  return whole ? whole : AddressRange::parse(entry.substr(0, entry.rfind(':')));
}

/// Each proxy appends its peer, so only entries right of the first unknown address can be trusted.
std::string client_of(const PublicSite& site, const Request& request) {
  const auto field = request.fields.find("x-forwarded-for").value_or("");
  auto entries = list_elements(field);
  auto client = request.peer;
  for (; !entries.empty() && site.is_proxy(client); entries.pop_back()) {
    const auto address = forwarded_address(entries.back());
    if (!address) {
      break;
    }
    client = address->address();
  }
  return client;
}

/// Proxies drop the port from Host, or by default name the address that they connect to. Neither
/// is a name that another site could point at this server.
bool is_written_by_proxy(const PublicSite& site, const PublicUrl& asked) {
  return asked.host == site.url.host || asked.host == "localhost" ||
         AddressRange::parse(asked.host).has_value();
}

}  // namespace

std::optional<Refusal> PublicSite::admit(Request& request) const {
  request.is_lan = admit_in_lan != nullptr;
  const auto asked = PublicUrl::parse(request.host);
  if (!asked || request.host.find_first_of("/#") != std::string::npos) {
    return Refusal{400, "request_malformed", "Host is no host."};
  }
  if (is_open_to_all) {
    return std::nullopt;
  }
  if (auto refusal = request.is_lan ? admit_in_lan(request, asked.value().host) : std::nullopt) {
    return refusal;
  }
  if (!request.is_lan && asked.value() != url &&
      !(is_proxy(request.peer) && is_written_by_proxy(*this, asked.value()))) {
    return Refusal{421, "host_not_served",
                   fmt::format("This host is not served here. Use {}. A reverse proxy must pass "
                               "on the browser's Host header.",
                               url.text())};
  }
  const auto origin = request.fields.find("origin");
  const bool is_open = std::ranges::any_of(cross_origin_paths, [&request](const std::string& path) {
    return request.path.starts_with(path);
  });
  const auto own = request.is_lan ? "http://" + ascii_lower(request.host) : url.text();
  const bool is_local_app =
      origin == local_page_origin && is_open_to_local_pages && is_open_to_local_pages(request);
  if (origin && !is_open && !is_local_app && ascii_lower(*origin) != own) {
    return Refusal{403, "origin_not_allowed", "Pages of other sites may not use this."};
  }
  if (!request.is_lan) {
    request.host = url.authority();
    request.peer = client_of(*this, request);
    request.is_secure = true;
  }
  return std::nullopt;
}

bool PublicSite::is_proxy(std::string_view address) const {
  const auto parsed = proxies.empty() ? std::nullopt : AddressRange::parse(address);
  return parsed && std::any_of(proxies.begin(), proxies.end(),
                               [&parsed](const auto& proxy) { return proxy.contains(*parsed); });
}

void PublicSite::finish(Response& response) {
  response.fields.set("strict-transport-security", "max-age=31536000");
}

}  // namespace hearth::http
