#pragma once

#include "messages/base/result.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace hearth::cli {

struct ServeFlags {
  std::string address;  ///< The value of --public. Empty: as in the node list.
  std::string region;   ///< Empty: as in the node list, or one of its own.
  std::string data;
  std::optional<std::string> invitation;  ///< Of the cluster to join.
  std::string invite_file;
  std::string log_level = "info";
  bool json = false;
  std::optional<std::string> domain;  ///< Of the edge, as typed, or "off". Nothing: as remembered.
  std::uint16_t edge_port = 0;        ///< 0: that of `domain`.
  std::string edge_listen;
  std::string site_listen;               ///< Like `edge_listen`, or "off". Empty: as remembered.
  std::vector<std::string> proxies;      ///< Of the edge, or "off". Empty: as remembered.
  std::string store;                     ///< Empty: as configured, or the folder `store` in `data`.
  std::string admin = "127.0.0.1";       ///< The IP address of the admin ports.
  std::vector<std::string> admin_hosts;  ///< Further HOST[:PORT] for which they answer.
};

/// Founds or joins a cluster at the first start, then supervises a directory, a super-peer and,
/// with a domain, an edge until SIGTERM or SIGINT. Returns the exit code.
[[nodiscard]] Result<int> serve(const ServeFlags& flags);

}  // namespace hearth::cli
