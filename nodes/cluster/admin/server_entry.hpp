#pragma once

#include "messages/seal/node_list.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace hearth::cli {

/// ServerEntry is what the node list says of one `hearth serve`: a directory and a super-peer on
/// three consecutive ports of one host.
struct ServerEntry {
  static constexpr std::uint16_t usual_port = 24372;
  static constexpr std::uint16_t port_max = 65'525;  ///< The admin ports lie above it.

  /// How far each port is above the first one.
  enum class Port : std::uint16_t {
    control = 0,
    data = 1,
    directory = 2,
    super_peer_admin = 9,
    directory_admin = 10,
    edge_admin = 12,  ///< A gateway on the same machine has 11.
  };

  seal::Endpoint address;  ///< With the first port.
  std::string region;
  PublicKeys directory;
  PublicKeys super_peer;  ///< Zero if the list has none at this address.
  friend bool operator==(const ServerEntry&, const ServerEntry&) = default;

  [[nodiscard]] std::uint16_t port(Port which) const;
  [[nodiscard]] NodeId id() const { return seal::node_id_of(directory.signing); }
  /// A region is what fails together, so each server is one by default.
  [[nodiscard]] std::string own_region() const { return "site-" + to_text(id()).substr(0, 4); }
  /// The directory, then the super-peer.
  [[nodiscard]] std::vector<seal::ListedNode> nodes() const;
};

/// One entry for each directory of `list`.
[[nodiscard]] std::vector<ServerEntry> servers_of(const seal::NodeList& list);

/// The nodes of `list` without those of the server whose directory is `id`.
[[nodiscard]] std::vector<seal::ListedNode> without_server(const seal::NodeList& list,
                                                           const NodeId& id);

/// The nodes of `list` with those of `server` added, or put in place of its earlier ones.
[[nodiscard]] std::vector<seal::ListedNode> with_server(const seal::NodeList& list,
                                                        const ServerEntry& server);

/// Reads HOST or HOST:PORT. Errors: `value_invalid`.
[[nodiscard]] Result<seal::Endpoint> parse_server_address(std::string_view text);

/// The word with which a new server asks to be admitted. It holds no secret.
[[nodiscard]] std::string admission_request(const ServerEntry& server);

/// Errors: `value_invalid`.
[[nodiscard]] Result<ServerEntry> parse_admission_request(std::string_view text);

}  // namespace hearth::cli
