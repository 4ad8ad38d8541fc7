#include "nodes/common/link/address_history.hpp"

#include "actors/link/name_history.hpp"
#include "nodes/common/link/socket.hpp"

#include <algorithm>
#include <mutex>
#include <utility>
#include <vector>

namespace hearth {
namespace {

struct AddressHistory {
  static constexpr std::size_t size_max = 256;
  std::mutex mutex;
  std::vector<seal::Endpoint> reached;  ///< Oldest first.
  link::NameHistory<std::string> names;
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

void remember_lookup(const std::string& name, const std::vector<SocketAddress>& addresses) {
  std::vector<std::string> hosts;
  hosts.reserve(addresses.size());
  for (const auto& address : addresses) {
    hosts.push_back(numeric_endpoint(address).host);
  }
  auto& history = address_history();
  const std::lock_guard lock(history.mutex);
  history.names.remember(name, std::move(hosts));
}

std::vector<SocketAddress> last_addresses(const seal::Endpoint& endpoint) {
  auto& history = address_history();
  const std::lock_guard lock(history.mutex);
  std::vector<SocketAddress> addresses;
  for (const auto& host : history.names.recall(endpoint.host)) {
    if (const auto address = numeric_address({host, endpoint.port})) {
      addresses.push_back(*address);
    }
  }
  return addresses;
}

}  // namespace hearth
