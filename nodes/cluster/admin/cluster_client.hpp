#pragma once
// The way from `hearth cluster` to a directory of the same user, and what it is asked.

#include "actors/health/cluster_findings.hpp"
#include "messages/base/result.hpp"
#include "messages/replication/operator_messages.hpp"

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::cli {

class ClusterClient {
 public:
  /// `data` is the folder of a directory or server; empty: those that run here, of one cluster.
  /// Errors: `unreachable` (none runs), `value_invalid` (of several clusters).
  [[nodiscard]] static Result<ClusterClient> find(const std::filesystem::path& data);

  /// How all directories are with `group`, as one that answers sees them. Blocks for some seconds
  /// at most. Errors: `unreachable`, `timed_out`, `not_found` (no replica of the group).
  /// Copied directories may vote for the `nominee` from then on.
  [[nodiscard]] Result<replication::ClusterSurvey> survey(GroupId group,
                                                          const NodeId& nominee = {}) const;
  /// Likewise, of every group, from the first on. It waits up to 2 s in all for groups that have a
  /// majority but no leader, because the lead changes hands routinely, as after a restart.
  [[nodiscard]] Result<std::vector<replication::ClusterSurvey>> survey_all() const;
  /// What a directory finds wrong with the super-peers and the node list.
  /// Errors: `unreachable`, `timed_out`.
  [[nodiscard]] Result<std::vector<health::Finding>> problems() const;

  /// The data folders of the directories that it asks.
  [[nodiscard]] std::vector<std::filesystem::path> folders() const;

  /// Blocks likewise. Errors: what the leader says, see `GroupReplica::change`; or the above.
  [[nodiscard]] Result<replication::MembersProposed> change(
      const replication::ChangeMembers& change) const;
  /// Likewise; how it is then. Errors: `account_unknown`, `no_quorum`; or the above.
  [[nodiscard]] Result<directory::UsageShown> change(const directory::AccountQuota& change) const;
  /// Likewise. Errors: `not_allowed`, `no_quorum`; or the above.
  [[nodiscard]] Result<void> change(const directory::EraseAccount& erasure) const;

  /// One page of what the directory has itself. It warns once on stderr if that may be out of date.
  /// Errors: those of `SupportQueries`; or the above.
  template <class Answer>
  [[nodiscard]] Result<Answer> support(directory::SupportQuestion question) const {
    HEARTH_TRY_VALUE(answered, ask_support(std::move(question)));
    auto* answer = std::get_if<Answer>(&answered);
    return answer != nullptr ? Result<Answer>(std::move(*answer))
                             : Error{ErrorCode::message_malformed, "another answer than asked for"};
  }
  /// Whether an answer of `support` came from a directory that was not up to date.
  [[nodiscard]] bool was_stale() const { return was_stale_; }

 private:
  explicit ClusterClient(std::vector<std::filesystem::path> sockets)
      : sockets_(std::move(sockets)) {}

  [[nodiscard]] Result<std::string> send(std::string_view text) const;
  [[nodiscard]] Result<replication::OperatorAnswer> ask(
      const replication::OperatorOrder& order) const;
  [[nodiscard]] Result<directory::SupportAnswer> ask_support(
      directory::SupportQuestion question) const;

  std::vector<std::filesystem::path> sockets_;  // at least one
  mutable bool was_stale_ = false;
};

}  // namespace hearth::cli
