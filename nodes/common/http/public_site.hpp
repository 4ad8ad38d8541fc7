#pragma once

#include "messages/base/address_range.hpp"
#include "nodes/common/http/public_url.hpp"
#include "nodes/common/http/request_reader.hpp"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace hearth::http {

/// The origin of an installed app that is a page in a file. No web page can have it: a sandboxed
/// one has "null".
inline constexpr std::string_view local_page_origin = "file://";

/// PublicSite checks the requests of a server that faces the internet against its public URL.
struct PublicSite {
  PublicUrl url;
  std::vector<AddressRange> proxies = {};  ///< Their X-Forwarded-For is believed.
  /// Below these paths no cookie counts, so pages of other origins may call them.
  std::vector<std::string> cross_origin_paths = {};
  /// It has no credentials and no secrets, so it serves every host and origin.
  bool is_open_to_all = false;
  /// Makes it a site of plain HTTP in a local network, which has no one URL. This function then
  /// checks the request's peer and host.
  std::function<std::optional<Refusal>(Request&, const std::string& host)> admit_in_lan = {};
  /// Whether no cookie counts for this request, and a page of `local_page_origin` may make it.
  std::function<bool(const Request&)> is_open_to_local_pages = {};

  /// Returns why `request` is not served. It also sets `host`, `peer`, `is_secure` and `is_lan`.
  [[nodiscard]] std::optional<Refusal> admit(Request& request) const;
  [[nodiscard]] bool is_proxy(std::string_view address) const;
  /// Adds the fields that every response of the site has.
  static void finish(Response& response);
};

}  // namespace hearth::http
