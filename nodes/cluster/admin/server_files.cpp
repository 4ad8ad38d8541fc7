#include "nodes/cluster/admin/server_files.hpp"

#include "actors/replication/export_pieces.hpp"
#include "nodes/cluster/admin/known_edges.hpp"
#include "nodes/cluster/admin/list_signing.hpp"
#include "nodes/cluster/admin/server_folder.hpp"
#include "nodes/common/process/node_options.hpp"
#include "nodes/common/support/config/invitation.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>

namespace hearth::cli::exports {
namespace {

namespace fs = std::filesystem;

constexpr const char* saved_cluster = "cluster.toml";
constexpr std::array server_file_names{saved_cluster, saved_edge, saved_store, saved_invitation};
constexpr std::size_t server_file_bytes_max = std::size_t{64} << 10U;
constexpr const char* server_object_prefix = "server-";

replication::ExportHeader server_header(const NodeId& exporter, WallTime time) {
  replication::ExportHeader header;
  header.name = server_object_prefix + to_text(exporter).substr(0, 8);
  header.time = time;
  header.groups = {{{}, {1, 1}}};  // A header has at least one group, with at least one entry.
  return header;
}

Result<ServerFiles> open_server_files(store::ObjectStore& folder, const StoredFile& file,
                                      const seal::Identity& key) {
  ServerFiles files;
  const auto read = read_pieces(folder, file, key, [&files](const replication::ExportPiece& piece) {
    const std::string text(piece.bytes.begin(), piece.bytes.end());
    const auto name = text.substr(0, text.find('\n'));
    if (name != text &&
        (name == known_edges_file ||
         std::count(server_file_names.begin(), server_file_names.end(), name) > 0)) {
      files[name] = text.substr(name.size() + 1);
    }
    return Result<void>();
  });
  return read ? Result<ServerFiles>(std::move(files)) : read.error();
}

bool is_accepted_invitation(const std::string& text, const seal::NodeList& list) {
  const auto invitation = parse_invitation(text);
  return invitation && seal::sign_up_key_of(invitation.value().secret) == list.sign_up_key;
}

/// Nothing else of a saved cluster.toml is believed: a stolen server could have named its own root.
Result<std::uint64_t> saved_quota(const ServerFiles& files) {
  const auto saved = files.find(saved_cluster);
  if (saved == files.end()) {
    return std::uint64_t{0};
  }
  HEARTH_TRY_VALUE(file, ScratchFile::create());
  HEARTH_TRY(file.append(Bytes(saved->second.begin(), saved->second.end())));
  const auto cluster = load_cluster(file.path());
  return cluster ? cluster.value().quota_bytes : 0;
}

Result<ServerEntry> successor_entry(const Successor& successor, const seal::NodeList& lost) {
  HEARTH_TRY_VALUE(directory, init_node_folder(successor.folder / "directory", "directory"));
  HEARTH_TRY_VALUE(super_peer, init_node_folder(successor.folder / "super-peer", "super-peer"));
  ServerEntry entry{successor.address, {}, directory.keys, super_peer.keys};
  entry.region = entry.own_region();
  for (const auto& server : servers_of(lost)) {
    entry.region = server.address == entry.address ? server.region : entry.region;
  }
  return entry;
}

}  // namespace

std::optional<fs::path> server_above(const fs::path& data) {
  const auto above = (data / "..").lexically_normal();
  const auto role = role_of_folder(above);
  return role && role.value() == ServerFolder::role ? std::optional(above) : std::nullopt;
}

Result<ServerFiles> read_server_files(const fs::path& server) {
  ServerFiles files;
  for (const auto* name : server_file_names) {
    const auto bytes = read_file(server / name, server_file_bytes_max);
    if (bytes) {
      files[name].assign(bytes.value().begin(), bytes.value().end());
    } else if (bytes.error().code != ErrorCode::not_found) {
      return bytes.error();
    }
  }
  return files;
}

Result<void> save_server_files(store::ObjectStore& folder, const ServerFiles& files,
                               const seal::Identity& exporter, const ExchangeKey& reader,
                               WallTime now) {
  const auto header = server_header(exporter.id, now);
  replication::ExportSealer sealer(header, exporter, reader);
  auto bytes = sealer.begin();
  const auto append = [&bytes](const Bytes& frame) {
    bytes.insert(bytes.end(), frame.begin(), frame.end());
  };
  for (const auto& [name, content] : files) {
    Bytes piece(name.begin(), name.end());
    piece.push_back('\n');
    piece.insert(piece.end(), content.begin(), content.end());
    append(sealer.add({GroupId{0}, false, std::move(piece)}));
  }
  append(sealer.end());
  return folder.put(file_name(header), bytes, {});
}

Result<SavedFiles> load_server_files(store::ObjectStore& folder, const seal::NodeList& list,
                                     const seal::Identity& key, const seal::Endpoint& address) {
  HEARTH_TRY_VALUE(objects, store::list_all(folder, server_object_prefix, {}));
  std::map<std::string, bool> is_at_address;  // By object, for the listed servers.
  for (const auto& server : servers_of(list)) {
    is_at_address[file_name(server_header(server.id(), {}))] = server.address == address;
  }
  std::erase_if(objects, [&](const auto& object) { return !is_at_address.contains(object.key); });
  HEARTH_TRY_VALUE(stored, read_headers(folder, objects, list, key.keys.exchange));
  const auto rank = [&is_at_address](const StoredFile& file) {
    return std::pair(is_at_address.at(file_name(file.header)), file.header.time);
  };
  auto& candidates = stored.files;
  std::sort(candidates.begin(), candidates.end(),
            [&rank](const auto& one, const auto& other) { return rank(one) > rank(other); });
  SavedFiles saved{{}, std::move(stored.bad)};
  for (const auto& file : candidates) {
    auto files = open_server_files(folder, file, key);
    if (!files && is_outage(files.error())) {
      return files.error();
    }
    if (!files) {
      saved.bad.push_back({file_name(file.header), files.error().detail});
      continue;
    }
    if (!is_accepted_invitation(files.value()[saved_invitation], list)) {
      files.value().erase(saved_invitation);
    }
    saved.files.merge(files.value());
  }
  return saved;
}

Result<void> restore_server_files(const fs::path& server, const ServerFiles& files) {
  for (const auto& [name, content] : files) {
    if (name == saved_cluster || is_there(server / name)) {
      continue;
    }
    HEARTH_TRY(write_file(server / name, content, name == saved_invitation ? 0600 : 0644));
  }
  return {};
}

Result<seal::NodeList> rebuild_server(const Successor& successor, Cluster cluster,
                                      const SignedList& lost, const ServerFiles& files,
                                      WallTime now) {
  HEARTH_TRY_VALUE(quota,
                   cluster.quota_bytes > 0 ? Result(cluster.quota_bytes) : saved_quota(files));
  HEARTH_TRY_VALUE(entry, successor_entry(successor, lost.list));
  cluster.quota_bytes = quota;
  if (cluster.founders.empty()) {  // A household's copy. The successor must not become a founder.
    for (const auto& server : servers_of(lost.list)) {
      cluster.founders.push_back(server.id());
    }
  }
  trust::ListOrder order{successor.folder / trust::cluster_file, successor.root,
                         successor.folder / "node_list"};
  order.delegates = true;
  // Households may follow a list that was signed after the last export, or by an earlier restore.
  order.serial_least = static_cast<std::uint64_t>(
      std::chrono::duration_cast<std::chrono::seconds>(now.time_since_epoch()).count());
  HEARTH_TRY(save_cluster(order.cluster, cluster));
  if (!is_there(order.list)) {
    HEARTH_TRY(write_file(order.list, lost.bytes, 0644));
  }
  HEARTH_TRY_VALUE(renewed, trust::sign_nodes(order, entry.nodes(), now));
  return std::move(renewed.list);
}

}  // namespace hearth::cli::exports
