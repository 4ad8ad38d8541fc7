#pragma once

#include "messages/base/result.hpp"
#include "messages/edge/home_name.hpp"
#include "messages/seal/endpoint.hpp"
#include "nodes/launch/serve.hpp"

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace hearth::cli {

/// ServerEdge is the edge that `hearth serve --domain` runs. Call `choose`, then `prepare` with the
/// server's folder locked, then `remember` when the server runs.
struct ServerEdge {
  edge::EdgeService service;              ///< Its domain is empty if the server has no edge.
  std::optional<seal::Endpoint> listen;   ///< Nothing: every address, at the public port.
  std::vector<std::string> proxies = {};  ///< That send the PROXY protocol, as they were typed.
  std::string site_listen = {};           ///< IP:PORT or "off". Empty: port 80 beside port 443.
  bool is_http_port_forbidden = false;    ///< To this user.
  bool is_http_port_taken = false;        ///< By another program, at this or an earlier start.

  static constexpr std::uint16_t http_port = 80;

  /// What the server's folder remembers, with `flags` above it. It changes nothing.
  /// Errors: `value_invalid`, and those of reading.
  [[nodiscard]] static Result<ServerEdge> choose(const ServeFlags& flags);

  [[nodiscard]] bool is_on() const { return !service.domain.empty(); }
  [[nodiscard]] seal::Endpoint bound() const;
  /// Where it also listens, for short addresses.
  [[nodiscard]] std::optional<seal::Endpoint> site_bound() const;
  /// The flags with which `hearth edge` listens so.
  [[nodiscard]] std::vector<std::string> listen_flags() const;

  /// Gives port 80 up if nobody has asked for it, and it cannot be had.
  /// Errors: those of `listen_on`, with a remedy.
  [[nodiscard]] Result<void> check_ports();

  /// Makes the edge's folder below `server`, and a permit by the server's directory.
  [[nodiscard]] Result<void> prepare(const std::filesystem::path& server) const;

  /// Writes edge.toml in `server`. Without an edge it removes that file and the edge's folder.
  [[nodiscard]] Result<void> remember(const std::filesystem::path& server) const;
};

}  // namespace hearth::cli
