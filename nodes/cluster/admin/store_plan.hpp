#pragma once
// What a store outside of the cluster has, what comes next, and what can be had back from it. Pure:
// files are read, and written, by who calls.
//
// Each export has changes since one before, and about once a day the whole state as well, in a file
// of its own. A store is good up to an export if that has a whole state, or if it has changes and
// is good up to the export that they go on from.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "messages/directory/directory_messages.hpp"
#include "messages/replication/export_header.hpp"

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

namespace hearth::cli::exports {

/// As often a new whole state is exported, so that old files can go.
inline constexpr std::chrono::hours whole_every{24};
/// A whole state of this age outdates all before it. What was deleted in the cluster is then gone
/// from the store a day later, which is within `limits::erasure_max`.
inline constexpr std::chrono::hours outdated_after{5 * 24};
static_assert(whole_every + outdated_after < limits::erasure_max);

/// One whose header is good.
struct StoredFile {
  std::uint64_t bytes = 0;
  replication::ExportHeader header;
};

/// One that is no good.
struct BadFile {
  std::string file;
  std::string why;
  friend bool operator==(const BadFile&, const BadFile&) = default;
};

struct Store {
  std::vector<StoredFile> files;
  std::vector<BadFile> bad;
};

/// "NAME.whole" or "NAME.changes".
[[nodiscard]] std::string file_name(const replication::ExportHeader& header);
/// The name of the export that `file` belongs to, also an unfinished one; empty: it is none of
/// ours. Others are not looked at, nor told of: who can write to the store chose their names.
[[nodiscard]] std::string export_of(const std::string& file);

/// Whether it is on its way, or of an export that was killed.
[[nodiscard]] bool is_unfinished(const std::string& file);

/// What has to be read, one after the other, to have the state of one export.
using Chain = std::vector<StoredFile>;

/// Errors: `not_found`: which file is missing, or does not fit.
[[nodiscard]] Result<Chain> chain_to(const Store& store, const std::string& name);

/// What can be had back, and what cannot.
struct Restorable {
  Chain chain;                   ///< To the newest export that is good; empty: none is.
  std::vector<BadFile> missing;  ///< What is damaged, and newer files that lack others.
};
[[nodiscard]] Restorable restorable(const Store& store);

struct NextExport {
  std::string name;
  std::string previous;                         ///< Whose changes it has; empty: there are none.
  std::vector<replication::SnapshotId> before;  ///< What each group had there.
  bool is_whole = false;                        ///< It has the whole state as well.
};

/// Of a cluster with `groups` groups, by `exporter`.
[[nodiscard]] NextExport next_export(const Store& store, std::uint32_t groups,
                                     const NodeId& exporter, WallTime now);

/// Those of `files` that may go: what an old whole state stands for, which stays with all that
/// follows, and unfinished ones of `exporter`, which has none under way.
[[nodiscard]] std::vector<std::string> outdated(const Store& store,
                                                const std::vector<std::string>& files,
                                                const NodeId& exporter, WallTime now);

/// Whether older node lists than the one that `store` was read by have to stay: for files that are
/// no good by it, and are not `deleted`.
[[nodiscard]] bool needs_older_lists(const Store& store, const std::vector<std::string>& deleted);

}  // namespace hearth::cli::exports
