#pragma once
// Source: gdnsd 3's manual pages gdnsd.config, gdnsd.zonefile, gdnsd-plugin-geoip and
// gdnsd-plugin-http_status.

#include "nodes/cluster/publish/dns_plan.hpp"

#include <string>

namespace hearth::cli {

[[nodiscard]] std::string gdnsd_config(const DnsPlan& plan);
[[nodiscard]] std::string gdnsd_zone(const DnsPlan& plan);
/// The lines of an existing `zone` that the operator has added to those of `gdnsd_zone`.
[[nodiscard]] std::string added_records(const std::string& zone);

}  // namespace hearth::cli
