#include "nodes/cluster/roles/fleet_settings.hpp"

#include "messages/seal/node_list.hpp"
#include "nodes/cluster/admin/edge_domain.hpp"
#include "nodes/common/settings/node_settings.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"
#include "nodes/common/support/text/typed_duration.hpp"

#include <algorithm>
#include <cstdlib>
#include <fmt/format.h>
#include <utility>

namespace hearth::cli {
namespace {

constexpr std::chrono::seconds fleet_time_max = std::chrono::hours(24);
/// A shorter time would strike a super-peer between its admission and its first session.
constexpr std::chrono::seconds strike_after_min{5};

TokenSource token_source(const Settings& settings, const std::string& role) {
  const auto* text = std::getenv(join_token_variable);
  return {settings.text(role + ".join_token_file"), text == nullptr ? "" : text};
}

Result<Millis> fleet_time(const Settings& settings, const std::string& name,
                          std::chrono::seconds least) {
  const auto seconds = duration_seconds(name, settings.text(name));
  const std::chrono::seconds time(seconds ? seconds.value() : 0);
  if (time < least || time > fleet_time_max) {
    return setting_error(settings, name,
                         fmt::format("give a time from {}s to 24h, like 90s or 2m", least.count()));
  }
  return Millis(time);
}

/// Reads HOST or HOST:PORT. An IPv6 address needs brackets only before a port.
Result<std::vector<seal::Endpoint>> public_endpoints(const Settings& settings,
                                                     const std::string& name,
                                                     std::uint16_t usual_port) {
  std::vector<seal::Endpoint> found;
  for (const auto& text : settings.list(name)) {
    const auto colons = std::count(text.begin(), text.end(), ':');
    const bool is_bare = text.starts_with('[') ? text.ends_with(']') : colons != 1;
    const auto host = text.starts_with('[') ? text : "[" + text + "]";
    const auto parsed = parse_endpoint(is_bare ? fmt::format("{}:{}", host, usual_port) : text);
    const auto is_listable = [](const seal::Endpoint& endpoint) {
      const seal::ListedNode node{{}, Role::directory, "any", {endpoint}, {}};
      return seal::check_node_list({1, {}, {node}}).ok() && !is_wildcard(endpoint.host);
    };
    if (!parsed || !is_listable(parsed.value())) {
      return setting_error(
          settings, name,
          fmt::format("'{}' is not a HOST or HOST:PORT at which others reach this node", text));
    }
    found.push_back(parsed.value());
  }
  if (found.size() > limits::endpoints_per_node_max) {
    return setting_error(settings, name, "a node has at most 4 addresses");
  }
  return found;
}

Result<MemberOptions> member_options(const Settings& settings, const std::string& role) {
  HEARTH_TRY_VALUE(time, fleet_time(settings, role + ".drain_time", std::chrono::seconds(1)));
  MemberOptions options;
  options.tokens = token_source(settings, role);
  options.drain_time = time;
  return options;
}

/// `is_given` tells whether the setting `name`, which only joining uses, has a value.
Result<void> check_goes_with_token(const Settings& settings, const MemberOptions& options,
                                   const std::string& name, bool is_given) {
  if (is_given == options.tokens.is_set()) {
    return {};
  }
  return setting_error(settings, name,
                       is_given ? fmt::format("it needs a join token, from --join-token-file or {}",
                                              join_token_variable)
                                : "a node that joins with a token needs it");
}

}  // namespace

void add_fleet_settings(Schema& schema, const std::string& role) {
  const auto add = [&](const char* key, const char* flag, const char* usual, const char* help) {
    schema.push_back({role, key, flag, false, {usual}, help});
  };
  add("join_token_file", "join-token-file", "",
      role == "directory" ? "File with the tokens that admit super-peers and edges"
                          : "File with the token with which it joins; or set HEARTH_JOIN_TOKEN");
  schema.back().is_path = true;
  if (role == "directory") {
    add("strike_after", "strike-after", "2m", "How long a token-joined super-peer may be absent");
    return;
  }
  add("drain_time", "drain-time", "2m", "With a token: how long it may drain after SIGTERM");
  if (role == "edge") {
    add("domain", "domain", "", "With a token: the DOMAIN or DOMAIN:PORT of the homes' names");
    return;
  }
  schema.push_back(
      {role, "public", "public", true, {}, "With a token: HOST[:PORT] at which others reach it"});
  schema.push_back({role,
                    "public_data",
                    "public-data",
                    true,
                    {},
                    "The same for data connections; default: the hosts of --public"});
}

Result<AdmissionOptions> admission_options(const Settings& settings) {
  HEARTH_TRY_VALUE(time, fleet_time(settings, "directory.strike_after", strike_after_min));
  return AdmissionOptions{token_source(settings, "directory"), time};
}

Result<MemberOptions> super_peer_member_options(const Settings& settings,
                                                std::uint16_t control_port,
                                                std::uint16_t data_port) {
  HEARTH_TRY_VALUE(member, member_options(settings, "super-peer"));
  HEARTH_TRY_VALUE(control, public_endpoints(settings, "super-peer.public", control_port));
  HEARTH_TRY_VALUE(data, public_endpoints(settings, "super-peer.public_data", data_port));
  HEARTH_TRY(check_goes_with_token(settings, member, "super-peer.public", !control.empty()));
  if (member.tokens.is_set() && settings.text("node.region").empty()) {
    return setting_error(settings, "node.region", "a node that joins with a token needs --region");
  }
  member.control = std::move(control);
  member.data = std::move(data);
  if (member.data.empty()) {
    for (const auto& each : member.control) {
      member.data.push_back({each.host, data_port});
    }
  }
  return std::move(member);
}

Result<MemberOptions> edge_member_options(const Settings& settings) {
  HEARTH_TRY_VALUE(member, member_options(settings, "edge"));
  const auto domain = settings.text("edge.domain");
  HEARTH_TRY(check_goes_with_token(settings, member, "edge.domain", !domain.empty()));
  if (domain.empty()) {
    return std::move(member);
  }
  const auto service = parse_edge_domain(domain);
  if (!service) {
    return setting_error(settings, "edge.domain", service.error().detail);
  }
  member.service = service.value();
  return std::move(member);
}

}  // namespace hearth::cli
