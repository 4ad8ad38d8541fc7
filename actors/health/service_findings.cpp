#include "actors/health/service_findings.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace hearth::health {
namespace {

using directory::ServiceSetting;
using directory::ServiceSettings;
using directory::ServiceState;

std::string as_domain_flag(const edge::EdgeService& service) {
  return service.port == edge::EdgeService{}.port
             ? service.domain
             : fmt::format("{}:{}", service.domain, service.port);
}

void find_other_domains(const ServiceState& state, const ServerNames& server_named,
                        std::vector<std::string>& problems) {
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
    const auto host = server_named(issuer);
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
    // Spell out a differing port, because `hearth serve` keeps its old one if --domain omits it.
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
  const char* source;  ///< The flag or file in which the operator configures the setting.
};

void find_other_setting(const ServiceState& state, const ServerNames& server_named,
                        const SettingWords& words, std::vector<std::string>& problems) {
  const auto& agreed = state.record.settings.*words.which;
  for (const auto& [id, voice] : state.directories) {
    const auto& own = voice.own.*words.which;
    const auto differs = [&](const auto& other) {
      const auto& value = (other.second.own.*words.which).value;
      return !value.empty() && value != own.value;
    };
    const auto server = server_named(id);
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
      // A server's default store folder is not reported, as it differs on every server.
      problems.push_back(fmt::format(
          "server {} differs from others in {}: it has {}. Give every server the same {}", server,
          words.noun, own.text, words.source));
    }
  }
}

}  // namespace

ServiceFindings service_findings(const ServiceState& state, const ServerNames& server_named) {
  ServiceFindings found;
  find_other_domains(state, server_named, found.problems);
  // By default each server has its own object store. That harms only avatars, packages and events,
  // so it is a warning, not a problem, when all servers use that default.
  const bool has_no_store =
      state.record.settings.store.value.empty() || state.record.settings.store.is_default;
  std::vector<std::string> without_store;
  for (const auto& [id, voice] : state.directories) {
    if (voice.own.store.is_default || voice.own.store.value.empty()) {
      without_store.push_back(server_named(id));
    }
  }
  if (!has_no_store || without_store.size() < state.directories.size()) {
    find_other_setting(state, server_named, {&ServiceSettings::store, "its store", "--store"},
                       found.problems);
  } else if (without_store.size() > 1) {
    std::ranges::sort(without_store);
    found.warnings.push_back(
        fmt::format("the servers {} have a store each, so an avatar or package is found only "
                    "through the server that took it: give all of them one --store that they share",
                    fmt::join(without_store, ", ")));
  }
  find_other_setting(
      state, server_named,
      {&ServiceSettings::certificates, "its certificate authorities", "certificates.toml"},
      found.problems);
  find_other_setting(state, server_named,
                     {&ServiceSettings::quota, "its default quota", "quota_bytes in cluster.toml"},
                     found.problems);
  return found;
}

}  // namespace hearth::health
