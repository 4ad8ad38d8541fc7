#include "nodes/link/address_history.hpp"

#include "nodes/link/socket.hpp"

#include <algorithm>
#include <mutex>
#include <vector>

namespace hearth {
namespace {

struct AddressHistory {
  static constexpr std::size_t size_max = 256;
  std::mutex mutex;
  std::vector<seal::Endpoint> reached;  ///< Oldest first.
};

AddressHistory& address_history() {
  static AddressHistory history;
  return history;
}

}  // namespace

void remember_reachable(const SocketAddress& address) {
  const auto endpoint = numeric_endpoint(address);
  auto& history = address_history();
  const std::lock_guard lock(history.mutex);
  std::erase(history.reached, endpoint);
  if (history.reached.size() == AddressHistory::size_max) {
    history.reached.erase(history.reached.begin());
  }
  history.reached.push_back(endpoint);
}

std::size_t reachability_rank(const SocketAddress& address) {
  const auto endpoint = numeric_endpoint(address);
  auto& history = address_history();
  const std::lock_guard lock(history.mutex);
  std::size_t rank = 0;
  for (std::size_t i = 0; i < history.reached.size(); ++i) {
    if (const auto& known = history.reached[i]; known.host == endpoint.host) {
      rank = std::max(rank, i + 1 + (known.port == endpoint.port ? AddressHistory::size_max : 0));
    }
  }
  return rank;
}

}  // namespace hearth
