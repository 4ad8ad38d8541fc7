#pragma once
// The exports of one cluster, in a folder or in S3. They are signed and sealed, so they verify
// themselves. Errors of every function: those of `store::ObjectStore`; the detail names the place.

#include "actors/replication/group_export.hpp"
#include "messages/base/result.hpp"
#include "messages/seal/identity.hpp"
#include "messages/seal/node_list.hpp"
#include "nodes/cluster/admin/store_plan.hpp"
#include "nodes/common/store/object_store.hpp"
#include "nodes/common/support/config/node_list_file.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <filesystem>
#include <memory>
#include <string>
#include <vector>

namespace hearth::cli::exports {

/// Bounds the transfer of one file of an export, which can have gigabytes.
inline constexpr std::chrono::hours transfer_timeout{6};

/// The part of the store at `location` that belongs to `cluster`.
[[nodiscard]] Result<std::shared_ptr<store::ObjectStore>> open_exports(const std::string& location,
                                                                       const std::string& cluster);

/// Whether `error` is about the store or this machine, and says nothing of the file that was read.
[[nodiscard]] bool is_outage(const Error& error);

/// ScratchFile is a file in TMPDIR without a name, so that not even a killed process leaves it.
class ScratchFile {
 public:
  [[nodiscard]] static Result<ScratchFile> create();
  [[nodiscard]] static Result<ScratchFile> fetch(store::ObjectStore& folder,
                                                 const std::string& key);

  [[nodiscard]] Result<void> append(BytesView bytes);
  /// Opens the file for this process, as long as this object lives.
  [[nodiscard]] std::filesystem::path path() const;

 private:
  explicit ScratchFile(UniqueFd file) : file_(std::move(file)) {}

  UniqueFd file_;
};

/// The file of a node list, by which is known who may have made an export.
[[nodiscard]] std::string list_name(const seal::NodeList& list);

/// The node lists of `folder` that a root key of `cluster` has signed, newest first.
[[nodiscard]] Result<std::vector<SignedList>> load_lists(store::ObjectStore& folder,
                                                         const Cluster& cluster);

/// All files of exports in `folder`, in order, also of unfinished ones.
[[nodiscard]] Result<std::vector<store::ObjectInfo>> list_files(store::ObjectStore& folder);
[[nodiscard]] std::vector<std::string> file_names(const std::vector<store::ObjectInfo>& files);

/// Reads the headers of `files`, which directories of `list` have to have signed, and sealed to
/// `reader`. It fails only at an outage: a file that is no good is part of the result.
[[nodiscard]] Result<Store> read_headers(store::ObjectStore& folder,
                                         const std::vector<store::ObjectInfo>& files,
                                         const seal::NodeList& list, const ExchangeKey& reader);

/// Visits all pieces of `file`, in order. Errors: `decryption_failed` (another key, or changed),
/// `message_malformed` (cut short), or whatever `visit` returned.
[[nodiscard]] Result<void> read_pieces(store::ObjectStore& folder, const StoredFile& file,
                                       const seal::Identity& key,
                                       const replication::PieceVisitor& visit);

}  // namespace hearth::cli::exports
