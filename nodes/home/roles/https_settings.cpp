#include "nodes/home/roles/https_settings.hpp"

#include "messages/base/address_range.hpp"
#include "messages/base/result.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/http/public_url.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/common/settings/node_settings.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace hearth::cli {
namespace {

constexpr std::uint16_t proxy_port = 24376;

std::string trimmed_setting(const Settings& settings, const std::string& name) {
  return std::string(http::trimmed(settings.text(name)));
}

bool has_space_or_control(std::string_view text) {
  return std::any_of(text.begin(), text.end(),
                     [](char c) { return static_cast<unsigned char>(c) <= ' ' || c == 0x7F; });
}

Result<void> read_acme_settings(const Settings& settings, https::AcmeOptions& acme) {
  const auto directory = trimmed_setting(settings, "home.acme_directory");
  const auto scheme = directory.find("://");
  const auto path = directory.find('/', scheme == std::string::npos ? 0 : scheme + 3);
  const auto server = http::PublicUrl::parse(directory.substr(0, path));
  if (!server || has_space_or_control(directory)) {
    return setting_error(
        settings, "home.acme_directory",
        "give the URL of a CA's ACME directory, like https://ca.example/directory");
  }
  acme.directory = server.value().text() + directory.substr(std::min(path, directory.size()));
  acme.email = trimmed_setting(settings, "home.acme_email");
  acme.email.erase(0, ascii_lower(acme.email).starts_with("mailto:") ? 7 : 0);
  const auto at = acme.email.find('@');
  // lego names a folder after the address.
  if (!acme.email.empty() &&
      (at == 0 || at == std::string::npos || acme.email.ends_with('@') ||
       has_space_or_control(acme.email) || acme.email.find_first_of("/,<>") != std::string::npos)) {
    return setting_error(settings, "home.acme_email", "give one address, like anna@example.org");
  }
  acme.ca_file = settings.text("home.acme_ca");
  acme.eab_kid = trimmed_setting(settings, "home.acme_eab_kid");
  acme.eab_key_file = settings.text("home.acme_eab_key_file");
  acme.is_chosen = settings.origin("home.acme_directory") != "default" || !acme.eab_kid.empty();
  acme.lego = settings.text("home.lego");
  return {};
}

Result<void> read_public_listen(const Settings& settings, https::OwnOptions& own) {
  const auto text = trimmed_setting(settings, "home.public_listen");
  if (text.empty()) {
    return {};
  }
  // A TLS server is meant for others to reach; plain HTTP only for a proxy on this machine.
  const std::string host = own.certificate.empty() ? "127.0.0.1" : "0.0.0.0";
  const auto endpoint = parse_endpoint(http::all_digits(text)  ? host + ":" + text
                                       : text.starts_with(':') ? host + text
                                                               : text);
  if (!endpoint) {
    return setting_error(settings, "home.public_listen", endpoint.error().detail);
  }
  own.listen_host = endpoint.value().host;
  own.listen_port = endpoint.value().port;
  return {};
}

Result<void> read_own_settings(const Settings& settings, https::OwnOptions& own) {
  own.certificate = settings.text("home.tls_certificate");
  own.key = settings.text("home.tls_key");
  if (const auto text = trimmed_setting(settings, "home.public_url"); !text.empty()) {
    const auto url = http::PublicUrl::parse(text);
    if (!url) {
      return setting_error(settings, "home.public_url", url.error().detail);
    }
    own.url = url.value().text();
    own.listen_host = own.certificate.empty() ? "127.0.0.1" : "0.0.0.0";
    own.listen_port = own.certificate.empty() ? proxy_port : url.value().port;
  }
  own.proxies = settings.list("home.trusted_proxies");
  for (const auto& proxy : own.proxies) {
    if (!AddressRange::parse(proxy)) {
      return setting_error(
          settings, "home.trusted_proxies",
          fmt::format("'{}' is not an IP address or a range like 172.16.0.0/12", proxy));
    }
  }
  return read_public_listen(settings, own);
}

}  // namespace

void add_https_settings(Schema& schema) {
  const auto add = [&schema](std::string key, const char* fallback, const char* help,
                             bool is_path = false) {
    auto flag = key;
    std::replace(flag.begin(), flag.end(), '_', '-');
    schema.push_back({"home", std::move(key), flag, false, {fallback}, help, is_path});
  };
  add("https", "false",
      "Serve browsers through the service's edge. This accepts the terms of the CA, which "
      "publishes the home's host name");
  add("acme_directory", https::default_directory,
      "URL of the ACME directory of the CA; setting it overrides those of the service");
  add("acme_email", "", "Contact address for the CA; optional");
  add("acme_ca", "", "PEM file that verifies the ACME server; default: the system's roots", true);
  add("acme_eab_kid", "", "Key id for a CA that requires external account binding");
  add("acme_eab_key_file", "", "File with the HMAC key of that binding", true);
  add("lego", "lego", "Program that gets certificates: a path, or a name in PATH", true);
  add("public_url", "", "URL of your own reverse proxy or certificate, used instead of an edge");
  add("public_listen", "",
      "HOST:PORT behind the public URL; default: 0.0.0.0 and the URL's port with a certificate, "
      "else plain HTTP on 127.0.0.1:24376");
  add("tls_certificate", "", "PEM file with your certificate chain; reloaded when it changes",
      true);
  add("tls_key", "", "PEM file with its private key; default: the certificate's file", true);
  schema.push_back({"home",
                    "trusted_proxies",
                    "trusted-proxy",
                    true,
                    {},
                    "Address or CIDR range of a proxy whose X-Forwarded-For is believed"});
}

Result<https::HttpsOptions> https_options(const Settings& settings) {
  https::HttpsOptions options;
  const auto choice = ascii_lower(trimmed_setting(settings, "home.https"));
  options.is_enabled = choice == "true" || choice == "yes" || choice == "on" || choice == "1";
  if (!options.is_enabled && choice != "false" && choice != "no" && choice != "off" &&
      choice != "0") {
    return setting_error(settings, "home.https", "give true or false");
  }
  HEARTH_TRY(read_acme_settings(settings, options.acme));
  HEARTH_TRY(read_own_settings(settings, options.own));
  if (!options.own.url.empty() && settings.origin("home.https") == "default") {
    options.is_enabled = true;
  }
  return options;
}

Result<void> check_https_options(const https::HttpsOptions& options) {
  const auto& own = options.own;
  if (own.url.empty() && (!own.listen_host.empty() || !own.certificate.empty())) {
    return Error{ErrorCode::value_invalid,
                 "home.public_listen and home.tls_certificate need home.public_url: give the URL "
                 "that browsers open, like --public-url https://music.example.org"};
  }
  if (own.certificate.empty() && !own.key.empty()) {
    return Error{ErrorCode::value_invalid,
                 "home.tls_key needs home.tls_certificate: give the chain with --tls-certificate"};
  }
  if (options.acme.eab_kid.empty() != options.acme.eab_key_file.empty()) {
    return Error{ErrorCode::value_invalid,
                 "external account binding needs both home.acme_eab_kid and "
                 "home.acme_eab_key_file"};
  }
  return {};
}

}  // namespace hearth::cli
