#include "nodes/cluster/publish/gdnsd_config.hpp"

#include "nodes/cluster/admin/edge_domain.hpp"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>
#include <numbers>
#include <set>
#include <sstream>

namespace hearth::cli {
namespace {

std::string gdnsd_string(std::string_view text) {
  std::string out = "\"";
  for (const char c : text) {
    out += c == '"' || c == '\\' ? std::string{'\\', c} : std::string{c};
  }
  return out + '"';
}

/// It grows with the distance on the globe. A region without a location is farther than any.
double remoteness(const DnsRegion& from, const DnsRegion& to) {
  if (!from.location || !to.location) {
    return &from == &to ? -1 : 2;
  }
  constexpr double degree = std::numbers::pi / 180;
  const auto a = from.location->latitude * degree;
  const auto b = to.location->latitude * degree;
  const auto apart = (from.location->longitude - to.location->longitude) * degree;
  return &from == &to ? -2
                      : -std::sin(a) * std::sin(b) - std::cos(a) * std::cos(b) * std::cos(apart);
}

/// All regions, nearest first.
std::string preference_of(const DnsRegion& from, const DnsPlan& plan) {
  std::multimap<double, std::string> sorted;
  for (const auto& region : plan.regions) {
    sorted.emplace(remoteness(from, region), region.name);
  }
  std::string names;
  for (const auto& [distance, name] : sorted) {
    names += " " + name;
  }
  return "[" + names + " ]";
}

std::string options_section(const DnsPlan& plan) {
  std::string text = "options => {\n";
  if (!plan.listen.empty()) {
    text += fmt::format("  listen => [ \"{}\" ]\n", fmt::join(plan.listen, "\" \""));
  }
  if (!plan.run_folder.empty()) {
    text += fmt::format("  run_dir => {0}\n  state_dir => {0}\n", gdnsd_string(plan.run_folder));
  }
  return text + "  edns_client_subnet => true\n}\n";
}

/// Two failed checks, two seconds apart, take an edge out. Three good ones bring it back.
std::string checks_section(const DnsPlan& plan) {
  std::string text = "service_types => {\n";
  for (const auto& region : plan.regions) {
    text += fmt::format(
        "  edge-{0} => {{\n"
        "    plugin => http_status, vhost => {1}, port => {2}\n"
        "    url_path => \"/healthz?region={0}\"\n"
        "    interval => 2, timeout => 1, down_thresh => 2, ok_thresh => 2, up_thresh => 3\n"
        "  }}\n",
        region.name, plan.domain, plan.edge_port);
  }
  return text + "}\n";
}

std::string map_section(const DnsPlan& plan) {
  auto text = fmt::format("      datacenters => {}\n", preference_of(plan.regions.front(), plan));
  std::string coordinates;
  std::string networks;
  for (const auto& region : plan.regions) {
    if (region.location) {
      coordinates += fmt::format("        {} => [ {:.4f} {:.4f} ]\n", region.name,
                                 region.location->latitude, region.location->longitude);
    }
    for (const auto& network : region.networks) {
      networks += fmt::format("        \"{}\" => {}\n", network, preference_of(region, plan));
    }
  }
  if (!plan.geoip.empty()) {
    text += fmt::format(
        "      geoip2_db => {}\n      auto_dc_limit => 0\n      auto_dc_coords => {{\n{}      }}\n",
        gdnsd_string(plan.geoip), coordinates);
  }
  return text + fmt::format("      nets => {{\n{}      }}\n", networks);
}

std::set<std::string> addresses_of(const DnsRegion& region, int family) {
  auto addresses = region.addresses;
  std::erase_if(addresses, [family](const std::string& address) {
    return (address.find(':') != std::string::npos) != (family == 6);
  });
  return addresses;
}

/// The name of a resource, and the address family that it leaves unchecked, or 0.
using View = std::pair<std::string, int>;

/// gdnsd fails a region if one of its families fails, so a name server that cannot reach a family
/// would find all regions down. It then takes the next view, which checks only the other family.
std::vector<View> views_of(const DnsPlan& plan) {
  const auto dual = std::ranges::count_if(plan.regions, [](const DnsRegion& region) {
    return !addresses_of(region, 4).empty() && !addresses_of(region, 6).empty();
  });
  std::vector<View> views;
  // A region with one family would stay up in this view, and get the others' clients.
  if (dual == 0 || dual == std::ssize(plan.regions)) {
    views.emplace_back("edges", 0);
  }
  if (dual > 0) {
    views.insert(views.end(), {{"edges-by-ipv4", 6}, {"edges-by-ipv6", 4}});
  }
  return views;
}

/// gdnsd wants each address family by itself. A region counts while any of its edges does.
std::string addresses_section(const DnsRegion& region, int unchecked) {
  std::string text;
  for (const int family : {4, 6}) {
    const auto addresses = addresses_of(region, family);
    const bool has_other = addresses.size() < region.addresses.size();
    std::string entries = family == unchecked && has_other ? ", service_types => up" : "";
    for (std::size_t count = 0; const auto& address : addresses) {
      entries += fmt::format(", edge{} => \"{}\"", ++count, address);
    }
    if (!addresses.empty()) {
      text += fmt::format("          addrs_v{} => {{ up_thresh => 0.001{} }}\n", family, entries);
    }
  }
  return fmt::format("        {0} => {{\n          service_types => edge-{0}\n{1}        }}\n",
                     region.name, text);
}

/// It tells `hearth cluster check` why the domain leads to only some of the edges.
std::string geographic_record() {
  return fmt::format("{} 300 A {}", geographic_label, geographic_address);
}

}  // namespace

std::string gdnsd_config(const DnsPlan& plan) {
  std::string resources;
  std::string names;
  std::string targets;
  for (const auto& [name, unchecked] : views_of(plan)) {
    resources += fmt::format("    {} => {{\n      map => nearest\n      dcmap => {{\n", name);
    for (const auto& region : plan.regions) {
      resources += addresses_section(region, unchecked);
    }
    resources += "      }\n    }\n";
    names += " " + name;
    targets += fmt::format("    {0} => %geoip!{0}\n", name);
  }
  return fmt::format(
      "# Written by `hearth dns generate`, which replaces it.\n{}{}"
      "plugins => {{ geoip => {{\n"
      "  maps => {{\n    nearest => {{\n{}    }}\n  }}\n"
      "  resources => {{\n{}  }}\n"
      "}}, metafo => {{ resources => {{ edges => {{\n"
      "  datacenters => [{} ]\n  dcmap => {{\n{}  }}\n}} }} }} }}\n",
      options_section(plan), checks_section(plan), map_section(plan), resources, names, targets);
}

std::string gdnsd_zone(const DnsPlan& plan) {
  auto text = fmt::format(
      "; Written by `hearth dns generate`, which keeps the lines that you add at the end.\n"
      "@ 300 SOA {}. hostmaster.{}. {} 7200 1800 1209600 300\n",
      plan.nameservers.front(), plan.domain, static_cast<std::uint32_t>(plan.serial));
  for (const auto& name : plan.nameservers) {
    text += fmt::format("@ 86400 NS {}.\n", name);
  }
  text += geographic_record() + "\n";
  return text + fmt::format("@ 5/5 DYNA {0}!edges\n* 5/5 DYNA {0}!edges\n",
                            views_of(plan).size() > 1 ? "metafo" : "geoip");
}

std::string added_records(const std::string& zone) {
  std::string added;
  std::istringstream lines(zone);
  for (std::string line; std::getline(lines, line);) {
    const auto starts = [&line](const char* words) { return line.starts_with(words); };
    if (!starts("; Written by `hearth") && !starts("@ 300 SOA ") && !starts("@ 86400 NS ") &&
        !starts("@ 5/5 DYNA ") && !starts("* 5/5 DYNA ") && line != geographic_record()) {
      added += line + "\n";
    }
  }
  return added;
}

}  // namespace hearth::cli
