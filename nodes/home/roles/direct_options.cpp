#include "nodes/home/roles/direct_options.hpp"

#include "messages/base/text.hpp"
#include "messages/home/path_messages.hpp"
#include "nodes/common/settings/node_settings.hpp"

#include <charconv>
#include <fmt/format.h>
#include <optional>
#include <string>

namespace hearth::cli {
namespace {

std::optional<bool> parse_switch(std::string_view text) {
  const auto word = fold_case(text).value_or("");
  if (word == "on" || word == "true" || word == "yes" || word == "1") {
    return true;
  }
  if (word == "off" || word == "false" || word == "no" || word == "0") {
    return false;
  }
  return std::nullopt;
}

}  // namespace

Result<DirectScope> parse_direct_scope(std::string_view text) {
  // Only the word "internet" is consent to be reachable from there.
  if (const auto is_on = parse_switch(text)) {
    return *is_on ? DirectScope::lan : DirectScope::off;
  }
  if (const auto word = fold_case(text); word == "lan" || word == "internet") {
    return word == "lan" ? DirectScope::lan : DirectScope::internet;
  }
  return Error{ErrorCode::value_invalid, "give off, lan or internet"};
}

void add_home_direct_settings(Schema& schema) {
  schema.push_back({"home",
                    "direct",
                    "direct",
                    false,
                    {"lan"},
                    "From where devices stream without a relay: off, lan, or internet, which also "
                    "uses IPv6 and opens a port in the router by UPnP"});
  schema.push_back({"home",
                    "direct_port",
                    "direct-port",
                    false,
                    {"24377"},
                    "TCP port of direct streams; a free port is used if it is taken"});
}

Result<DirectOptions> home_direct_options(const Settings& settings) {
  const auto scope = parse_direct_scope(settings.text("home.direct"));
  if (!scope) {
    return setting_error(settings, "home.direct", scope.error().detail);
  }
  const auto text = settings.text("home.direct_port");
  std::uint16_t port = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), port);
  if (error != std::errc() || end != text.data() + text.size() ||
      (port != 0 && port < home::direct_port_min)) {
    return setting_error(
        settings, "home.direct_port",
        fmt::format("give a port from {} to 65535, or 0 for any free one", home::direct_port_min));
  }
  return DirectOptions{scope.value(), port};
}

void add_gateway_direct_setting(Schema& schema) {
  schema.push_back({"gateway",
                    "direct",
                    "direct",
                    false,
                    {"on"},
                    "on: stream straight from a home where that works; off: always use a relay"});
}

Result<bool> is_gateway_direct(const Settings& settings) {
  const auto is_on = parse_switch(settings.text("gateway.direct"));
  if (!is_on) {
    return setting_error(settings, "gateway.direct",
                         "give on or off; lan and internet are settings of the home");
  }
  return *is_on;
}

}  // namespace hearth::cli
