#pragma once
// The directory and the super-peer as processes. Each function opens the data folder, binds its
// ports, announces itself on `ready_fd` once it serves, and returns when it was asked to stop.

#include "actors/relay/share_limits.hpp"
#include "messages/base/result.hpp"
#include "messages/seal/endpoint.hpp"
#include "nodes/cluster/fleet/fleet_options.hpp"
#include "nodes/common/process/node_options.hpp"
#include "nodes/common/support/program/stop_signals.hpp"

#include <vector>

namespace hearth::cli {

struct DirectoryOptions {
  NodeOptions node;
  std::vector<seal::Endpoint> listen;
  AdmissionOptions admission;
};

struct SuperPeerOptions {
  NodeOptions node;
  std::vector<seal::Endpoint> listen;
  std::vector<seal::Endpoint> data_listen;
  MemberOptions member;
  relay::ShareLimits shares = {};
  std::size_t max_homes = 0;  ///< 0: as many as the machine has room for.
};

[[nodiscard]] Result<void> run_directory(const DirectoryOptions& options, StopSignals& stop);
[[nodiscard]] Result<void> run_super_peer(const SuperPeerOptions& options, StopSignals& stop);

}  // namespace hearth::cli
