#pragma once
// Exports and restores as people and programs read them.

#include "messages/base/types.hpp"
#include "messages/seal/node_list.hpp"
#include "nodes/cluster/admin/server_files.hpp"
#include "nodes/cluster/admin/store_plan.hpp"

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace hearth::cli::exports {

struct WrittenFile {
  replication::ExportHeader header;
  std::uint64_t bytes = 0;
  std::vector<std::uint64_t> group_bytes;  ///< Of each group.
};

struct ExportReport {
  std::string cluster;
  std::filesystem::path folder;
  std::vector<WrittenFile> files;  ///< At least one. All have the same moment.
  std::vector<std::string> deleted;
};

[[nodiscard]] std::string export_text(const ExportReport& report);
[[nodiscard]] std::string export_json(const ExportReport& report);

struct NewDirectory {
  NodeId id;
  std::filesystem::path data;
};

struct RestoreReport {
  std::string cluster;
  std::optional<NewDirectory> directory;  ///< Nothing: it is rehearsed without one.
  std::filesystem::path folder;
  std::uint64_t list_serial = 0;  ///< Of the node list that names who made the exports.
  Restorable found;               ///< With a chain.
  std::vector<seal::ListedNode> lost_but_listed;
  /// What a `hearth serve` will have afterwards. Nothing if this restore is not for one.
  std::optional<ServerFiles> server_files = {};
};

[[nodiscard]] std::string restore_text(const RestoreReport& report);
/// One line. `done`: whether it has been carried out; nothing: that is not known yet.
[[nodiscard]] std::string restore_json(const RestoreReport& report, std::optional<bool> done);

}  // namespace hearth::cli::exports
