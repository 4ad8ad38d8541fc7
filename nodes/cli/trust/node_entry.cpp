#include "nodes/cli/trust/node_entry.hpp"

#include "nodes/common/account/own_device.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"
#include "nodes/launch/role_settings.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace hearth::cli::trust {
namespace {

namespace fs = std::filesystem;

using Endpoints = std::vector<seal::Endpoint>;

/// Where neither the operator nor the configuration says it.
constexpr const char* region_unnamed = "local";

/// Where this machine's configuration has the node listen.
struct Listening {
  std::string region;
  Endpoints control;
  Endpoints data;
};

Result<Listening> listening_of(const std::string& role) {
  const auto settings = load_settings(schema_of(role), sources_of(role));
  if (!settings) {
    return settings.error();
  }
  if (role == "directory") {
    const auto options = directory_options(settings.value());
    return options ? Result<Listening>({options.value().node.region, options.value().listen, {}})
                   : options.error();
  }
  const auto options = super_peer_options(settings.value());
  return options ? Result<Listening>({options.value().node.region, options.value().listen,
                                      options.value().data_listen})
                 : options.error();
}

/// `wished`, or what others can dial of `listening`: a wildcard stands for each of `hosts`, or else
/// for the name of this machine.
Result<Endpoints> endpoints(const std::vector<std::string>& wished, const Endpoints& listening,
                            const std::vector<std::string>& hosts) {
  Endpoints found;
  for (const auto& text : wished) {
    const auto parsed = parse_endpoint(text);
    if (!parsed) {
      return parsed.error();
    }
    found.push_back(parsed.value());
  }
  if (!wished.empty()) {
    return found;
  }
  for (const auto& each : listening) {
    for (const auto& host : hosts.empty() ? std::vector{account::host_name()} : hosts) {
      const seal::Endpoint endpoint{is_wildcard(each.host) ? host : each.host, each.port};
      if (std::find(found.begin(), found.end(), endpoint) == found.end()) {
        found.push_back(endpoint);
      }
    }
  }
  return found;
}

std::vector<std::string> hosts_in(const std::vector<std::string>& addresses) {
  std::vector<std::string> hosts;
  for (const auto& address : addresses) {
    if (const auto parsed = parse_endpoint(address)) {
      hosts.push_back(parsed.value().host);
    }
  }
  return hosts;
}

Result<seal::Identity> keys_in(const fs::path& folder, const std::string& role) {
  auto identity = load_identity(folder / "identity");
  if (!identity && identity.error().code == ErrorCode::not_found) {
    return Error{ErrorCode::not_found,
                 fmt::format("{} has no keys: make them with `hearth node init {} --data {}`",
                             folder.string(), role, folder.string())};
  }
  return identity;
}

}  // namespace

Result<seal::ListedNode> entry_of(const fs::path& folder, const EntryWish& wish) {
  const auto role = role_of_folder(folder);
  if (!role) {
    return role.error();
  }
  if (role.value() == "edge") {
    return Error{ErrorCode::wrong_role,
                 "an edge is not listed: it gets a permit from `hearth cluster permit-edge`"};
  }
  if (role.value() != "directory" && role.value() != "super-peer") {
    return Error{ErrorCode::wrong_role,
                 fmt::format("{} is that of a {}: only directories and super-peers are listed, a "
                             "home or gateway comes in with --pair",
                             folder.string(), role.value())};
  }
  const auto identity = keys_in(folder, role.value());
  const auto listening = identity ? listening_of(role.value()) : identity.error();
  if (!listening) {
    return listening.error();
  }
  auto control = endpoints(wish.control, listening.value().control, hosts_in(wish.data));
  auto data =
      control ? endpoints(wish.data, listening.value().data, hosts_in(wish.control)) : control;
  if (!data) {
    return data.error();
  }
  seal::ListedNode node;
  node.keys = identity.value().keys;
  node.role = role.value() == "directory" ? Role::directory : Role::super_peer;
  node.region = wish.region.empty() ? listening.value().region : wish.region;
  node.region = node.region.empty() ? region_unnamed : node.region;
  node.control = std::move(control.value());
  node.data = std::move(data.value());
  node.issues_tickets = node.role == Role::directory;
  if (const auto checked = seal::check_node_list({1, {}, {node}}); !checked) {
    return checked.error();
  }
  return node;
}

}  // namespace hearth::cli::trust
