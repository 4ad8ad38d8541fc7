#pragma once
// What directories learn of the other servers, and what they remember of edges:
// docs/dev/formats/roster.md.

#include "messages/base/ids.hpp"
#include "messages/edge/home_name.hpp"
#include "messages/envelope/message_kind.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace hearth::fleet {

inline constexpr std::size_t known_edges_max = 256;
inline constexpr std::size_t disk_problem_bytes_max = 512;
inline constexpr std::size_t server_label_bytes_max = 64;

/// An edge whose permit a directory has accepted.
struct KnownEdge {
  NodeId edge = {};
  NodeId issuer = {};
  edge::EdgeService service = {};
  std::uint64_t noted_at = 0;  ///< Seconds since 1970. Of two entries, the later one holds.
  bool renews_itself = false;  ///< It has a join token, or belongs to a `hearth serve`.
  bool is_forgotten = false;   ///< The operator has given it up.
  friend bool operator==(const KnownEdge&, const KnownEdge&) = default;
};

/// The file `edges` of a directory.
struct KnownEdges {
  std::vector<KnownEdge> edges = {};
  friend bool operator==(const KnownEdges&, const KnownEdges&) = default;
};

/// What a server is and carries, for `hearth cluster check` and the cluster's page.
struct ServerLoad {
  std::string region = {};  ///< Of an edge, which no node list has.
  std::uint32_t homes = 0;
  std::uint32_t streams = 0;
  bool is_draining = false;  ///< Of a super-peer.
  bool is_leaving = false;   ///< It has a join token, and was asked to stop.
  bool fails_users = false;  ///< It has served users badly for a minute.
  std::string release = {};
  std::string host = {};          ///< The name of an edge's machine.
  bool exports = false;           ///< Of a directory: its newest export is not overdue.
  bool keeps_restarting = false;  ///< Its check `restarts` fails.
  friend bool operator==(const ServerLoad&, const ServerLoad&) = default;
};

/// From any server to the actor "roster" of a directory.
struct ReportServer {
  static constexpr MessageKind kind{602};
  std::string disk_problem = {};  ///< For the operator. Empty: none.
  bool has_join_token = false;    ///< Of an edge.
  ServerLoad load = {};
  friend bool operator==(const ReportServer&, const ReportServer&) = default;
};

struct ServerReported {
  static constexpr MessageKind kind{603};
  Bytes permit = {};       ///< For an edge, if the operator has signed it a new one here.
  KnownEdges known = {};   ///< For a directory.
  std::uint64_t term = 0;  ///< A Raft term that the directory has reached.
  friend bool operator==(const ServerReported&, const ServerReported&) = default;
};

}  // namespace hearth::fleet
