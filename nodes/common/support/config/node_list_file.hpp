#pragma once
// The file of the signed node list, and what a node remembers of those that it was run with: an
// older list than those would bring nodes back that were struck since.

#include "messages/base/result.hpp"
#include "messages/seal/node_list.hpp"
#include "messages/seal/node_list_rules.hpp"
#include "nodes/common/support/config/cluster_file.hpp"

#include <chrono>
#include <filesystem>
#include <string>

namespace hearth {

/// No list is signed for longer: one that is good for more is looked at by a clock that is wrong.
inline constexpr std::chrono::days node_list_life_max = seal::list_life_max;

struct SignedList {
  Bytes bytes;  ///< As they stand in the file.
  seal::NodeList list;
};

/// Whether `offered` replaces `known`: see `seal::outranks`.
[[nodiscard]] bool supersedes(const SignedList& offered, const SignedList& known);

/// The list at `path`, if a root of `cluster` signed it, however old it is. Errors: `not_found`,
/// `not_readable`, and those of `seal::verify_node_list`; the detail names the file.
[[nodiscard]] Result<SignedList> load_node_list(const std::filesystem::path& path,
                                                const Cluster& cluster);

/// Likewise; also `value_invalid` when the list is over at `now`, or this cannot be the time.
[[nodiscard]] Result<SignedList> load_current_node_list(const std::filesystem::path& path,
                                                        const Cluster& cluster, WallTime now);

/// The check of `load_current_node_list`, for a list read from `path`. A delegated list always
/// passes, because the directories renew it as soon as they run.
[[nodiscard]] Result<void> check_current(const std::filesystem::path& path,
                                         const seal::NodeList& list, WallTime now);

/// The newer of `known` and the list that `store_node_list` left in the data folder `data`. A
/// stored list that is damaged is passed over: the next peer supplies it again.
[[nodiscard]] SignedList newest_node_list(SignedList known, const std::filesystem::path& data,
                                          const Cluster& cluster);

/// Keeps a verified list in the data folder `data`. The configured file is never written.
[[nodiscard]] Result<void> store_node_list(const std::filesystem::path& data,
                                           const SignedList& list);

/// Whether the node `self` is in `region` by `list`; empty: it has not been told where it is.
/// Precondition: it is listed. Errors: `value_invalid`.
[[nodiscard]] Result<void> check_region(const seal::NodeList& list, const NodeId& self,
                                        const std::string& region);

/// Remembers in the data folder `data`, durably, that its node follows `list` of `cluster`, which
/// came after `generation` changes of the root keys.
/// Errors: `value_invalid` when it has followed a later list; `wrong_role` when it
/// has followed another cluster; `message_malformed`; those of writing.
[[nodiscard]] Result<void> follow_node_list(const std::filesystem::path& data,
                                            const Cluster& cluster, const seal::NodeList& list,
                                            std::size_t generation = 0);

/// What `follow_node_list` would refuse. It writes nothing.
[[nodiscard]] Result<void> check_may_follow(const std::filesystem::path& data,
                                            const Cluster& cluster, const seal::NodeList& list,
                                            std::size_t generation = 0);

}  // namespace hearth
