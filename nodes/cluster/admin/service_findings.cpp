#include "nodes/cluster/admin/service_findings.hpp"

#include "nodes/cluster/admin/server_entry.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace hearth::cli {
namespace {

using directory::ServiceSetting;
using directory::ServiceSettings;
using directory::ServiceState;

std::string server_named(const NodeId& id, const seal::NodeList& list) {
  const auto* node = list.find(id);
  return node == nullptr ? to_text(id).substr(0, 8) : host_of(*node, list);
}

std::string as_domain_flag(const edge::EdgeService& service) {
  return service.port == edge::EdgeService{}.port
             ? service.domain
             : fmt::format("{}:{}", service.domain, service.port);
}

void find_other_domains(const ServiceState& state, std::vector<std::string>& problems) {
  const auto& agreed = state.record.edges;
  const auto is_split = std::ranges::any_of(state.edges, [&state](const auto& each) {
    return each.service != state.edges.front().service;
  });
  for (const auto& [issuer, edge, service] : state.edges) {
    if (agreed.domain.empty() ? !is_split : service == agreed) {
      continue;
    }
    const auto voice = state.directories.find(issuer);
    const bool is_of_server = voice != state.directories.end() && voice->second.own_edge == edge;
    const auto host = server_named(issuer, state.nodes);
    const auto who = is_of_server
                         ? "server " + host
                         : fmt::format("the edge {:.8}, permitted by {},", to_text(edge), host);
    if (agreed.domain.empty()) {
      problems.push_back(
          fmt::format("{} has the domain {}, but other edges have another, so homes are told none: "
                      "give all of them the same --domain",
                      who, as_domain_flag(service)));
      continue;
    }
    // `hearth serve` remembers a port that --domain leaves out.
    const auto flag = service.port == agreed.port
                          ? as_domain_flag(agreed)
                          : fmt::format("{}:{}", agreed.domain, agreed.port);
    problems.push_back(fmt::format(
        "{} has the domain {}, but the service's is {}: {} --domain {}. To rename the service, "
        "give the new domain to most of its edges, and to at least two",
        who, as_domain_flag(service), as_domain_flag(agreed),
        is_of_server ? "restart it with" : "restart it, or permit it again, with", flag));
  }
}

struct SettingWords {
  ServiceSetting ServiceSettings::*which;
  const char* noun;
  const char* source;  ///< Where the operator sets it.
};

void find_other_setting(const ServiceState& state, const SettingWords& words,
                        std::vector<std::string>& problems) {
  const auto& agreed = state.record.settings.*words.which;
  for (const auto& [id, voice] : state.directories) {
    const auto& own = voice.own.*words.which;
    const auto differs = [&](const auto& other) {
      const auto& value = (other.second.own.*words.which).value;
      return !value.empty() && value != own.value;
    };
    const auto server = server_named(id, state.nodes);
    if (own.value.empty() || own.value == agreed.value) {
      continue;
    }
    if (!agreed.value.empty() && !(agreed.is_default && words.which == &ServiceSettings::store)) {
      const auto* const same_words = words.which == &ServiceSettings::store
                                         ? "another folder of that name"
                                         : "the same with another key or time";
      problems.push_back(
          fmt::format("server {} differs in {}: it has {}, but the service has {}. Correct its {}, "
                      "or give every server the new one",
                      server, words.noun, own.text,
                      own.text == agreed.text ? same_words : agreed.text, words.source));
    } else if (const bool is_own_folder = own.is_default && words.which == &ServiceSettings::store;
               !is_own_folder && std::ranges::any_of(state.directories, differs)) {
      // Default folders always differ from each other, so they are nobody's mistake.
      problems.push_back(fmt::format(
          "server {} differs from others in {}: it has {}. Give every server the same {}", server,
          words.noun, own.text, words.source));
    }
  }
}

}  // namespace

ServiceFindings service_findings(const ServiceState& state) {
  ServiceFindings found;
  find_other_domains(state, found.problems);
  // The setup leaves servers so, and only avatars, packages and events suffer.
  const bool has_no_store =
      state.record.settings.store.value.empty() || state.record.settings.store.is_default;
  std::vector<std::string> without_store;
  for (const auto& [id, voice] : state.directories) {
    if (voice.own.store.is_default || voice.own.store.value.empty()) {
      without_store.push_back(server_named(id, state.nodes));
    }
  }
  if (!has_no_store || without_store.size() < state.directories.size()) {
    find_other_setting(state, {&ServiceSettings::store, "its store", "--store"}, found.problems);
  } else if (without_store.size() > 1) {
    std::ranges::sort(without_store);
    found.warnings.push_back(
        fmt::format("the servers {} have a store each, so an avatar or package is found only "
                    "through the server that took it: give all of them one --store that they share",
                    fmt::join(without_store, ", ")));
  }
  find_other_setting(
      state, {&ServiceSettings::certificates, "its certificate authorities", "certificates.toml"},
      found.problems);
  find_other_setting(state,
                     {&ServiceSettings::quota, "its default quota", "quota_bytes in cluster.toml"},
                     found.problems);
  return found;
}

std::string host_of(const seal::ListedNode& node, const seal::NodeList& list) {
  auto address = node.control.front();
  const auto shares_host = [&](const seal::ListedNode& other) {
    return other.role == node.role && other.id() != node.id() &&
           other.control.front().host == address.host;
  };
  if (std::none_of(list.nodes.begin(), list.nodes.end(), shares_host)) {
    return address.host;
  }
  for (const auto& server : servers_of(list)) {
    if (server.id() == node.id() && server.super_peer != PublicKeys{}) {
      address = server.address;
    }
  }
  return to_text(address);
}

std::string with_hosts(std::string text, const seal::NodeList& list) {
  for (const auto& node : list.nodes) {
    const auto id = fmt::format(" ({:.8})", to_text(node.id()));
    const auto label = node.region + id;
    auto at = text.find(label);
    const bool is_made_up = node.region.starts_with("site-");
    if (at == std::string::npos || (!is_made_up && node.control.front().host == "127.0.0.1")) {
      continue;
    }
    const auto named = is_made_up ? host_of(node, list) + id : label + " at " + host_of(node, list);
    for (; at != std::string::npos; at = text.find(label, at + named.size())) {
      text.replace(at, label.size(), named);
    }
  }
  return text;
}

}  // namespace hearth::cli
