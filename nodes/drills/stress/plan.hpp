#pragma once

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "messages/seal/node_list.hpp"
#include "nodes/common/support/network/address.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace hearth::stress {

/// The load of one run. Each home has an account of its own, and client n belongs to home
/// n modulo `homes`.
struct Plan {
  static constexpr std::uint32_t homes_max = 50'000;
  static constexpr std::uint32_t clients_per_home_max = 8;
  static constexpr std::uint32_t churn_max = 6000;
  /// A server takes 1,024 sessions from one address. The rest is left for reconnections.
  static constexpr std::uint32_t nodes_per_source_max = 900;

  std::uint32_t homes = 100;
  std::uint32_t clients = 10;
  Millis duration{60'000};
  std::uint64_t stream_bytes = std::uint64_t{2} << 20U;
  std::uint64_t stream_bytes_per_second = 500'000;
  Millis pause{5000};       ///< The mean between two streams of one client.
  std::uint32_t churn = 1;  ///< Restarts of homes per minute. With 0, clients do not reconnect.
  std::string region = {};  ///< Empty: the homes are spread over all regions.
  std::vector<std::string> sources = {};  ///< Local addresses to connect from.
};

/// Refuses a plan beyond the limits, or one that needs more than `descriptors` for the servers of
/// `nodes`. An empty list stands for the smallest cluster. Errors: `value_invalid`.
[[nodiscard]] Result<void> check_plan(const Plan& plan, const seal::NodeList& nodes,
                                      std::size_t descriptors);

/// The addresses over which the nodes spread their connections; an empty one lets the kernel
/// choose. For a cluster on 127.0.0.0/8 it takes as many as it needs. Errors: `value_invalid`.
[[nodiscard]] Result<std::vector<SocketAddress>> choose_sources(const Plan& plan,
                                                                const seal::NodeList& nodes);

/// The regions over which the homes are spread. Errors: `value_invalid`.
[[nodiscard]] Result<std::vector<std::string>> choose_regions(const Plan& plan,
                                                              const seal::NodeList& nodes);

}  // namespace hearth::stress
