#pragma once
// How an edge outlives the signer of its permit. A directory's folder has the file `edges`, which
// only the running directory writes, and the folder `permits`, in which commands leave it orders.
// Source: docs/dev/formats/roster.md.

#include "messages/base/result.hpp"
#include "messages/fleet/roster_messages.hpp"
#include "messages/seal/node_list.hpp"

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace hearth::cli {

inline constexpr const char* known_edges_file = "edges";

/// Bytes that cannot be read name no edge, and a directory then learns them from the others.
[[nodiscard]] fleet::KnownEdges parse_known_edges(BytesView bytes);
[[nodiscard]] fleet::KnownEdges known_edges(const std::filesystem::path& directory);

/// Whether only the operator can keep `known` serving under the list `nodes`.
[[nodiscard]] bool needs_new_permit(const fleet::KnownEdge& known, const seal::NodeList& nodes);

/// Where the new permit of `edge` waits until that edge shows it. An empty file forgets the edge.
[[nodiscard]] std::filesystem::path waiting_permit(const std::filesystem::path& directory,
                                                   const NodeId& edge);

/// For the running directory `self`: the files that wait. It deletes those that have served.
[[nodiscard]] std::map<NodeId, Bytes> collect_permits(const std::filesystem::path& directory,
                                                      const NodeId& self,
                                                      const fleet::KnownEdges& known);

/// Errors: `value_invalid` (no whole id), `not_found`.
[[nodiscard]] Result<fleet::KnownEdge> find_known_edge(const fleet::KnownEdges& known,
                                                       const std::string& id);

/// What the operator says about the edges.
struct EdgeChoice {
  std::vector<std::string> kept = {};  ///< The ids of --keep-edge.
  bool may_ask = false;                ///< About the other edges, if there is a terminal.
};

/// Lists on stderr the edges whose signer is not in `staying`, and returns those that the operator
/// confirms. It changes nothing. Errors: those of `find_known_edge`.
[[nodiscard]] Result<std::vector<fleet::KnownEdge>> choose_edges(const fleet::KnownEdges& known,
                                                                 const seal::NodeList& staying,
                                                                 const EdgeChoice& choice);

/// Signs `edges` anew with the keys of `directory`. With `patience` it waits until they show
/// their permits there. Errors: `value_invalid` (the directory is not in `staying`), `timed_out`
/// (only at the first call, so a repeated command goes on), and those of files.
[[nodiscard]] Result<void> sign_edges(const std::filesystem::path& directory,
                                      const seal::NodeList& staying,
                                      const std::vector<fleet::KnownEdge>& edges,
                                      std::optional<Millis> patience = Millis{20'000});

/// Gives a new, stopped `directory` the edges of an export. Errors: those of writing.
[[nodiscard]] Result<void> restore_known_edges(const std::filesystem::path& directory,
                                               fleet::KnownEdges known, WallTime now);

}  // namespace hearth::cli
