#pragma once

#include "messages/base/types.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/common/support/network/address.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <poll.h>
#include <set>
#include <vector>

namespace hearth {

/// ConnectionRace holds the attempts to reach one peer. Call `resolved` once for each of its
/// endpoints, and `advance` after every poll(2), until that returns a socket or `has_failed`.
class ConnectionRace {
 public:
  /// `rotation` is that of `Connector::connect`, and `source` that of `start_connect`.
  ConnectionRace(std::size_t endpoints, std::optional<std::uint32_t> rotation, Instant now,
                 const SocketAddress& source = {});

  /// Adds the addresses of the endpoint at `position` in the peer's list.
  void resolved(std::size_t position, const std::vector<SocketAddress>& addresses);
  /// Returns the winning socket, or none yet. `ready` has the descriptors that poll reported.
  [[nodiscard]] UniqueFd advance(const std::set<int>& ready, Instant now);
  [[nodiscard]] bool has_failed() const;

  /// Appends the sockets to wait for.
  void watch(std::vector<pollfd>& sockets) const;
  /// When `advance` is due even if no socket is ready.
  [[nodiscard]] Instant next_start() const;

 private:
  struct Candidate {
    std::size_t position = 0;
    SocketAddress address;
  };
  struct Attempt {
    UniqueFd socket;
    SocketAddress address;
  };

  [[nodiscard]] SocketAddress take_candidate();

  std::size_t unresolved_;
  std::optional<std::uint32_t> rotation_;
  Instant next_start_;
  SocketAddress source_;
  std::vector<Candidate> candidates_;  ///< Not tried yet, ordered by position.
  std::vector<Attempt> attempts_;
  sa_family_t last_family_ = AF_UNSPEC;
};

}  // namespace hearth
