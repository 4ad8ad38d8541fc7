#include "nodes/cluster/publish/gdnsd_config.hpp"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>
#include <numbers>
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

/// gdnsd wants each address family by itself. A region counts while any of its edges does.
std::string addresses_section(const DnsRegion& region) {
  std::string text;
  for (const bool is_v6 : {false, true}) {
    std::string entries;
    std::size_t count = 0;
    for (const auto& address : region.addresses) {
      if ((address.find(':') != std::string::npos) == is_v6) {
        entries += fmt::format(", edge{} => \"{}\"", ++count, address);
      }
    }
    if (count > 0) {
      text += fmt::format("          addrs_v{} => {{ up_thresh => 0.001{} }}\n", is_v6 ? 6 : 4,
                          entries);
    }
  }
  return fmt::format("        {0} => {{\n          service_types => edge-{0}\n{1}        }}\n",
                     region.name, text);
}

}  // namespace

std::string gdnsd_config(const DnsPlan& plan) {
  std::string regions;
  for (const auto& region : plan.regions) {
    regions += addresses_section(region);
  }
  return fmt::format(
      "# Written by `hearth dns generate`, which replaces it.\n{}{}"
      "plugins => {{ geoip => {{\n"
      "  maps => {{\n    nearest => {{\n{}    }}\n  }}\n"
      "  resources => {{\n    edges => {{\n      map => nearest\n      dcmap => {{\n{}      }}\n"
      "    }}\n  }}\n}} }}\n",
      options_section(plan), checks_section(plan), map_section(plan), regions);
}

std::string gdnsd_zone(const DnsPlan& plan) {
  auto text = fmt::format(
      "; Written by `hearth dns generate`, which keeps the lines that you add at the end.\n"
      "@ 300 SOA {}. hostmaster.{}. {} 7200 1800 1209600 300\n",
      plan.nameservers.front(), plan.domain, static_cast<std::uint32_t>(plan.serial));
  for (const auto& name : plan.nameservers) {
    text += fmt::format("@ 86400 NS {}.\n", name);
  }
  return text + "@ 5/5 DYNA geoip!edges\n* 5/5 DYNA geoip!edges\n";
}

std::string added_records(const std::string& zone) {
  std::string added;
  std::istringstream lines(zone);
  for (std::string line; std::getline(lines, line);) {
    const auto starts = [&line](const char* words) { return line.starts_with(words); };
    if (!starts("; Written by `hearth") && !starts("@ 300 SOA ") && !starts("@ 86400 NS ") &&
        !starts("@ 5/5 DYNA ") && !starts("* 5/5 DYNA ")) {
      added += line + "\n";
    }
  }
  return added;
}

}  // namespace hearth::cli
