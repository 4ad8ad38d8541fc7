#pragma once

#include "actors/link/link_counters.hpp"
#include "actors/runtime/clock.hpp"
#include "nodes/common/process/node_options.hpp"
#include "nodes/common/support/config/cluster_file.hpp"
#include "nodes/common/support/config/node_list_file.hpp"
#include "nodes/common/support/files/file_watch.hpp"

#include <future>
#include <optional>
#include <thread>

namespace hearth::cli {

/// This file is in the data folder of a directory that accepts join tokens. Only such a directory
/// may keep members in a root's new list, because it evicts those that then prove no token.
inline constexpr const char* takes_tokens_file = "takes_join_tokens";

/// NodeListKeeper keeps a process on the newest node list, and stores that list in its data folder.
/// Lists come from the configured file, from peers over the link, by download while no directory is
/// connected, and in a directory from its own renewals.
///
/// Call `load` once, then `poll` about every second, on one thread.
class NodeListKeeper {
 public:
  /// `clock` outlives the keeper.
  NodeListKeeper(NodeOptions options, seal::Identity self, Role role, const WallClock& clock);

  /// Reads the cluster's files. A home or gateway starts with an expired list; a server does so
  /// only if the list is delegated. Errors: those of `load_cluster`, `load_current_node_list`,
  /// `check_region` and `follow_node_list`; `identity_unknown` for a server that is not listed.
  [[nodiscard]] Result<void> load();

  /// Returns whether `current` has changed. Errors: the file strikes this node, or the disk fails.
  [[nodiscard]] Result<bool> poll(const link::LinkCounters& link, Instant now);

  [[nodiscard]] const Cluster& cluster() const { return cluster_; }
  [[nodiscard]] const SignedList& current() const { return current_; }
  /// Whether a newer list than `current` was seen that omits this node.
  [[nodiscard]] bool is_struck() const { return supersedes(struck_by_, current_); }

 private:
  [[nodiscard]] Result<void> check_server();
  [[nodiscard]] Result<void> check_listed(const seal::NodeList& list) const;
  [[nodiscard]] Result<void> read_changed_file();
  [[nodiscard]] SignedList with_members(SignedList next) const;
  void offer(const Bytes& signed_list);
  void download_if_cut_off(const link::LinkCounters& link, Instant now);
  void download_if_estranged(Instant now);
  void check_roots_if_due(Instant now);
  void download(SignedList known);
  void renew_if_due();
  void record_census(const link::RootCensus& census);

  NodeOptions options_;
  seal::Identity self_;
  Role role_;
  const WallClock& clock_;
  FileWatch file_;
  Cluster cluster_;
  SignedList current_;
  std::shared_ptr<const Bytes> from_link_;  ///< The last one that was looked at.
  SignedList struck_by_;                    ///< The last list that was reported to omit this node.
  std::optional<Instant> download_due_;     ///< Nothing while a directory is connected.
  Millis download_pause_{0};
  Instant invitation_due_{};  ///< See `download_if_estranged`.
  Millis invitation_pause_{0};
  std::optional<Instant> root_check_due_;
  std::optional<link::RootCensus> census_;  ///< As a directory has last recorded it.
  std::future<SignedList> downloaded_;
  std::jthread download_;
};

}  // namespace hearth::cli
