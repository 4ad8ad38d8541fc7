// cluster export, export-key

#include "actors/replication/group_export.hpp"
#include "messages/base/limits.hpp"
#include "nodes/cli/command.hpp"
#include "nodes/cli/export/export_text.hpp"
#include "nodes/cli/recovery/stopped_folder.hpp"
#include "nodes/cluster/admin/catching_up.hpp"
#include "nodes/cluster/admin/key_file.hpp"
#include "nodes/cluster/admin/known_edges.hpp"
#include "nodes/cluster/admin/last_export.hpp"
#include "nodes/cluster/admin/server_files.hpp"
#include "nodes/cluster/admin/server_folder.hpp"
#include "nodes/cluster/admin/store_folder.hpp"
#include "nodes/cluster/roles/service_files.hpp"
#include "nodes/common/process/log_copy.hpp"
#include "nodes/common/process/running_nodes.hpp"
#include "nodes/common/store/open_store.hpp"
#include "nodes/common/support/config/node_list_file.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/program/exit_code.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <chrono>
#include <fmt/format.h>
#include <memory>
#include <utility>

namespace hearth::cli {
namespace {

namespace fs = std::filesystem;
using exports::ExportReport;
using exports::NextExport;
using exports::WrittenFile;
using replication::ExportHeader;
using replication::SnapshotId;

struct ExportFlags {
  FolderFlags folder;
  std::string to;
  std::string key;
  bool json = false;
};

/// What every file of an export is made with.
struct Exporter {
  seal::Identity identity;
  ExchangeKey key;
  fs::path data;
  std::shared_ptr<store::ObjectStore> folder;  ///< In the store, of the cluster.
  Cluster cluster;
  SignedList nodes;                ///< The newest: its own, or that of another exporter.
  std::vector<std::string> older;  ///< Files of older ones in the store.
};

/// The store itself has to be there: else a mount that is missing would be taken for an empty one.
Result<std::shared_ptr<store::ObjectStore>> folder_in(const std::string& location,
                                                      const std::string& cluster) {
  auto folder = exports::open_exports(location, cluster);
  if (!folder || store::is_s3(location)) {
    return folder;
  }
  if (!is_there(expand_home(location))) {
    return Error{ErrorCode::not_found, location + " is not there: make it, or mount it"};
  }
  const auto made = make_folder(folder.value()->location());
  return made ? std::move(folder) : made.error();
}

/// What a restore will go by: with a newer list than its own the exporter may have been struck.
Result<void> follow_store(Exporter& exporter) {
  auto lists = exports::load_lists(*exporter.folder, exporter.cluster);
  if (!lists) {
    return lists.error();
  }
  for (auto& stored : lists.value()) {
    if (stored.list.serial == exporter.nodes.list.serial) {
      continue;
    }
    if (supersedes(stored, exporter.nodes)) {
      exporter.nodes = std::move(stored);
    } else {
      exporter.older.push_back(exports::list_name(stored.list));
    }
  }
  return check_listed(exporter.cluster.name, exporter.nodes.list, exporter.identity.id,
                      exporter.data, "no restore would take what it exports");
}

Result<Exporter> exporter_of(const ExportFlags& flags) {
  const auto options = options_of(flags.folder);
  const auto identity =
      options ? load_identity(options.value().data / "identity") : options.error();
  const auto key = identity ? exports::load_public_key(flags.key) : identity.error();
  auto cluster = key ? load_cluster(options.value().cluster) : key.error();
  auto nodes =
      cluster ? load_node_list(options.value().node_list, cluster.value()) : cluster.error();
  if (!nodes) {
    return nodes.error();
  }
  nodes = newest_node_list(std::move(nodes.value()), options.value().data, cluster.value());
  const auto current = check_current(options.value().node_list, nodes.value().list, wall_now());
  auto folder = current ? folder_in(flags.to, cluster.value().name) : current.error();
  if (!folder) {
    return folder.error();
  }
  Exporter exporter{identity.value(),
                    key.value(),
                    options.value().data,
                    std::move(folder.value()),
                    std::move(cluster.value()),
                    std::move(nodes.value()),
                    {}};
  const auto followed = follow_store(exporter);
  return followed ? Result<Exporter>(std::move(exporter)) : followed.error();
}

/// Of all groups, after what each of them had `before`.
Result<ExportHeader> plan_file(const storage::EventLog& log, const NextExport& next,
                               const std::string& previous, WallTime time,
                               const std::vector<SnapshotId>& before) {
  ExportHeader header;
  header.name = next.name;
  header.previous = previous;
  header.time = time;
  for (std::uint32_t number = 0; number < before.size(); ++number) {
    const auto group = replication::plan_export(log, GroupId{number}, before[number]);
    if (!group) {
      return group.error();
    }
    header.groups.push_back(group.value());
  }
  return header;
}

/// Of a file that did not get whole nothing is left.
Result<WrittenFile> write_file_of(const Exporter& exporter, const storage::EventLog& log,
                                  ExportHeader header) {
  auto file = exports::ScratchFile::create();
  if (!file) {
    return file.error();
  }
  WrittenFile written{header, 0, std::vector<std::uint64_t>(header.groups.size())};
  const auto write = [&](const Bytes& bytes) {
    written.bytes += bytes.size();
    return file.value().append(bytes);
  };
  replication::ExportSealer sealer(std::move(header), exporter.identity, exporter.key);
  auto done = write(sealer.begin());
  for (std::uint32_t number = 0; done && number < written.header.groups.size(); ++number) {
    const auto before = written.bytes;
    done = replication::export_group(
        log, GroupId{number}, written.header.groups[number],
        [&](const replication::ExportPiece& piece) { return write(sealer.add(piece)); });
    written.group_bytes[number] = written.bytes - before;
  }
  done = done ? write(sealer.end()) : done;
  done = done ? exporter.folder->put_file(exports::file_name(written.header), file.value().path(),
                                          {exports::transfer_timeout})
              : done;
  return done ? Result<WrittenFile>(std::move(written)) : done.error();
}

/// Changes first: they are what is missing most, and soon written.
Result<std::vector<WrittenFile>> write_files(const Exporter& exporter, const storage::EventLog& log,
                                             const NextExport& next, WallTime time) {
  std::vector<std::pair<std::string, std::vector<SnapshotId>>> wanted;
  if (!next.previous.empty()) {
    wanted.emplace_back(next.previous, next.before);
  }
  if (next.is_whole) {
    wanted.emplace_back(std::string(), std::vector<SnapshotId>(next.before.size()));
  }
  std::vector<WrittenFile> files;
  for (const auto& [previous, before] : wanted) {
    auto header = plan_file(log, next, previous, time, before);
    auto file = header ? write_file_of(exporter, log, std::move(header.value())) : header.error();
    if (!file) {
      return file.error();
    }
    files.push_back(std::move(file.value()));
  }
  return files;
}

/// What can be deleted is told, not what cannot: the next export tries again.
std::vector<std::string> delete_all(store::ObjectStore& folder, std::vector<std::string> files) {
  std::erase_if(files, [&folder](const std::string& file) { return !folder.remove(file, {}); });
  return files;
}

/// A directory that belongs to no `hearth serve` has only its edges to save.
Result<void> export_server_files(const Exporter& exporter, WallTime time) {
  const auto server = exports::server_above(exporter.data);
  const auto edges = read_file(exporter.data / known_edges_file, limits::envelope_bytes_max);
  if (!server && !edges) {
    return {};
  }
  // A lone server's files are the service's settings, even before its directory has recorded them.
  const bool is_alone = servers_of(exporter.nodes.list).size() == 1;
  auto files = !server    ? Result(exports::ServerFiles{})
               : is_alone ? exports::read_server_files(*server)
                          : agreed_server_files(*server);
  if (files && edges) {
    files.value()[known_edges_file].assign(edges.value().begin(), edges.value().end());
  }
  return files ? exports::save_server_files(*exporter.folder, files.value(), exporter.identity,
                                            exporter.key, time)
               : files.error();
}

Result<ExportReport> export_cluster(const Exporter& exporter) {
  const auto time = wall_now();  // What was acknowledged until now will be in it.
  const auto client = ClusterClient::find(exporter.data);
  const auto recent = client ? exports::catch_up(client.value()) : Result<void>(client.error());
  const auto copy = recent ? LogCopy::order(exporter.data) : recent.error();
  const auto names = copy ? exports::list_files(*exporter.folder) : copy.error();
  const auto headers = names ? exports::read_headers(*exporter.folder, names.value(),
                                                     exporter.nodes.list, exporter.key)
                             : names.error();
  if (!headers) {
    return headers.error();
  }
  const auto& self = exporter.identity.id;
  const auto& store = headers.value();
  // First: there may be no room for more.
  auto deleted = delete_all(
      *exporter.folder, exports::outdated(store, exports::file_names(names.value()), self, time));
  const auto next = exports::next_export(store, exporter.cluster.groups, self, time);
  // Before the files: who restores checks by it who made them.
  const auto listed =
      exporter.folder->put(exports::list_name(exporter.nodes.list), exporter.nodes.bytes, {});
  auto files = listed ? write_files(exporter, copy.value()->log(), next, time) : listed.error();
  if (const auto saved = files ? export_server_files(exporter, time) : files.error(); !saved) {
    return saved.error();
  }
  if (!exports::needs_older_lists(store, deleted)) {
    const auto lists = delete_all(*exporter.folder, exporter.older);
    deleted.insert(deleted.end(), lists.begin(), lists.end());
  }
  return ExportReport{exporter.cluster.name, exporter.folder->location(), std::move(files.value()),
                      std::move(deleted)};
}

/// An export that cannot be recorded is still good. A mistyped folder gets no record.
void record_attempt(const fs::path& data, WallTime time, const Result<void>& outcome) {
  const auto role = role_of_folder(data);
  if (!role || role.value() != "directory") {
    return;
  }
  if (const auto recorded = exports::record_export(data, time, outcome); !recorded && outcome) {
    write_stderr("`hearth cluster check` will not know of this export: " + recorded.error().detail +
                 "\n");
  }
}

Result<void> run_export(const ExportFlags& flags) {
  const auto data = role_folder(flags.folder.data, "directory");
  HEARTH_TRY(check_owner(data));
  const auto began = wall_now();
  // First, whatever fails then: it fills the disk of a directory that serves.
  LogCopy::clear_left_over(data);
  if (!exports::read_last_export(data)) {  // Otherwise exports that are always killed leave no age.
    record_attempt(data, began,
                   Error{ErrorCode::timed_out, "it was interrupted, unless it still runs"});
  }
  const auto exporter = exporter_of(flags);
  const auto report =
      exporter ? export_cluster(exporter.value()) : Result<ExportReport>(exporter.error());
  if (!report) {
    if (report.error().code != ErrorCode::in_use) {  // The export that runs records its own end.
      record_attempt(data, began, report.error());
    }
    return report.error();
  }
  record_attempt(data, began, {});
  fmt::print("{}", flags.json ? exports::export_json(report.value())
                              : exports::export_text(report.value()));
  return {};
}

Result<void> make_key(const std::string& file) {
  const auto made = load_or_create_identity(file);
  auto written =
      made ? write_file(file + ".pub", exports::key_text(made.value().keys.exchange), 0644)
           : Result<void>(made.error());
  if (written) {
    fmt::print(
        "{0} opens exports: keep it and a copy of it away from the cluster and its store\n"
        "{0}.pub makes them: give it to the machines of directories\n",
        file);
  }
  return written;
}

}  // namespace

void add_export_commands(CLI::App& cluster, Invocation& invocation) {
  auto* key = cluster.add_subcommand("export-key",
                                     "Make the key that exports are sealed to, FILE and FILE.pub");
  const auto file = std::make_shared<std::string>();
  key->add_option("file", *file, "Secret half; the public one is FILE.pub")->required();
  key->callback([file, &invocation] { report(invocation, make_key(*file)); });

  auto* command = cluster.add_subcommand(
      "export",
      "Write what has changed to a store outside of the cluster, sealed; for a timer, every 15 "
      "minutes");
  const auto flags = std::make_shared<ExportFlags>();
  command
      ->add_option("--data", flags->folder.data,
                   "Data folder of a directory or server that runs on this machine")
      ->required();
  command->add_option("--to", flags->to, "Folder that is there, or s3://BUCKET/PREFIX")->required();
  command->add_option("--key", flags->key, "Public key, FILE.pub of `export-key`")->required();
  command->add_option("--cluster", flags->folder.cluster, "[that of the directory's settings]");
  command->add_option("--node-list", flags->folder.node_list, "[likewise]");
  command->add_flag("--json", flags->json, "Print JSON");
  command->callback([flags, &invocation] { report(invocation, run_export(*flags)); });
}

}  // namespace hearth::cli
