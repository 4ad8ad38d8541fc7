#pragma once

#include "messages/base/result.hpp"
#include "messages/seal/node_list.hpp"
#include "nodes/cli/doctor/verdict.hpp"
#include "nodes/common/support/network/address.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::cli::doctor {

/// NetworkSteps examines the way from this machine to the servers of a node list. Call the steps
/// in their order; each blocks for at most 10 s.
///
/// It connects with throwaway keys, because a server ends a device's session when a second one
/// arrives with the same keys.
class NetworkSteps {
 public:
  [[nodiscard]] Verdict dns(const seal::NodeList& list);
  [[nodiscard]] Verdict ports();
  [[nodiscard]] Verdict clock(const seal::NodeList& list);
  [[nodiscard]] Verdict directory() const;

  /// The super-peers' ports in `list` that accept no connection from here. Call no step with it.
  [[nodiscard]] std::vector<std::string> closed_super_peer_ports(seal::NodeList list);
  /// After that or `ports`: says which ports of a server on this machine were tried only locally.
  [[nodiscard]] std::optional<Verdict> router_note() const;

 private:
  struct Port {
    NodeId node;
    std::string_view purpose;
    seal::Endpoint endpoint;
    std::vector<SocketAddress> addresses = {};
    bool is_open = false;
  };

  void resolve();
  void connect();
  static void connect(const std::vector<Port*>& ports, Millis patience);
  [[nodiscard]] std::vector<std::string> closed_ports() const;
  [[nodiscard]] bool tunnels() const;

  std::vector<Port> ports_;
  std::vector<std::string> hidden_;    ///< See `router_note`.
  std::vector<std::string> outdated_;  ///< See `ShortNode::outdated_servers`.
  bool met_directory_ = false;
  ErrorCode answer_ = ErrorCode::none;  ///< To a read that needs a quorum.
};

}  // namespace hearth::cli::doctor
