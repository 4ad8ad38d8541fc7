#pragma once
// Downloads of the node list from a control port, for machines that have no link to carry it:
// those that join, commands, and nodes whose list names no server that still exists.

#include "nodes/common/support/config/cluster_file.hpp"
#include "nodes/common/support/config/invitation.hpp"
#include "nodes/common/support/config/node_list_file.hpp"

#include <filesystem>
#include <optional>
#include <stop_token>

namespace hearth {

/// A cluster as far as a download proves it: it has neither founders nor settings.
struct FetchedCluster {
  Cluster cluster;
  SignedList nodes;
};

/// The name of a cluster that is known by an invitation. Every machine derives the same one.
[[nodiscard]] std::string cluster_name_of(const RootFingerprint& roots);

/// Likewise from the founding root keys, so that it is the same wherever `signed_list` is known.
[[nodiscard]] std::string founding_name(BytesView signed_list,
                                        const std::vector<SigningKey>& roots);

/// Whether `invitation` has the fingerprint of one of the generations in `history`.
[[nodiscard]] bool is_pinned_in(const Invitation& invitation,
                                const std::vector<std::vector<SigningKey>>& history);

/// Asks the addresses of `invitation`. The cluster has the oldest root keys from which the list can
/// be proven, so that all machines agree on them whenever they joined. Blocks for at most 10 s.
/// Errors: `unreachable`, `identity_unknown` (another cluster answers there).
[[nodiscard]] Result<FetchedCluster> fetch_cluster(const Invitation& invitation,
                                                   const std::stop_token& stop = {});

enum class Refresh : std::uint8_t {
  quick,     ///< Goes by the first answers, for a person who waits.
  thorough,  ///< Hears every server out, as whoever signs the next list must.
};

/// Asks the nodes of `known`, and the addresses of the invitation in `folder` if there is one.
/// Returns the newest of the lists, which may be `known`. Blocks for at most 2 s.
[[nodiscard]] SignedList refresh_node_list(SignedList known, const Cluster& cluster,
                                           const std::filesystem::path& folder,
                                           Refresh mode = Refresh::quick,
                                           const std::stop_token& stop = {});

/// Asks the addresses of the invitation in `folder` one at a time, in random order, until one has a
/// valid list, so that a routine check costs one download. Returns the newer of that and `known`.
[[nodiscard]] SignedList ask_one_invited_server(SignedList known, const Cluster& cluster,
                                                const std::filesystem::path& folder,
                                                const std::stop_token& stop);

/// Whether any server answers at one of `addresses`. Blocks for at most 2 s.
[[nodiscard]] bool is_list_served_at(const std::vector<seal::Endpoint>& addresses);

/// Whether the first server to answer claims root changes that `known`, which was just refreshed,
/// lacks. Nothing proves the claim. Blocks for at most 2 s.
[[nodiscard]] bool are_other_roots_offered(const SignedList& known,
                                           const std::filesystem::path& folder);

}  // namespace hearth
