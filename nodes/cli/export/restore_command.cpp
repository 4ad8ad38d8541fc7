// cluster restore

#include "actors/replication/group_restore.hpp"
#include "messages/seal/root_changes.hpp"
#include "nodes/cli/command.hpp"
#include "nodes/cli/export/export_text.hpp"
#include "nodes/cli/export/exported_lists.hpp"
#include "nodes/cli/recovery/stopped_folder.hpp"
#include "nodes/cli/support/change_notes.hpp"
#include "nodes/cluster/admin/known_edges.hpp"
#include "nodes/cluster/admin/list_signing.hpp"
#include "nodes/cluster/admin/server_files.hpp"
#include "nodes/cluster/admin/server_folder.hpp"
#include "nodes/cluster/admin/store_folder.hpp"
#include "nodes/common/support/config/node_list_file.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <algorithm>
#include <chrono>
#include <filesystem>
#include <fmt/format.h>
#include <memory>
#include <set>
#include <string>
#include <utility>

namespace hearth::cli {
namespace {

using exports::NewDirectory;
using exports::Restorable;
using exports::RestoreReport;
using exports::Store;
using exports::StoredFile;
using replication::ExportPiece;
using replication::GroupRestore;
using replication::SnapshotId;

struct RestoreFlags {
  FolderFlags folder;
  std::string from;
  std::string key;
  std::string exported_under;
  std::string yes_lose;
  std::vector<std::string> kept_edges;
  std::string root;  ///< With `address`: make a whole `hearth serve` in `folder.data`.
  std::string address;
  std::string reason;
  bool accepts_removed_root = false;
  bool dry_run = false;
  bool json = false;
};

/// Where accounts come back to.
struct Target {
  seal::NodeList nodes;
  std::unique_ptr<StoppedDirectory> directory;  ///< None: it is rehearsed without one.
};

/// What a restore works on.
struct Scene {
  Cluster cluster;
  seal::Identity key;
  Target target;
  bool was_done = false;
  RestoreReport report;
  std::shared_ptr<store::ObjectStore> folder = {};
  SignedList lost = {};         ///< The list under which the exports were made.
  SignedList newest = {};       ///< It has every known change of the root keys.
  seal::Endpoint address = {};  ///< Of a `hearth serve`.
  fleet::KnownEdges edges = {};
};

/// Reads `file` to its end, as a restore would.
Result<void> read_all(store::ObjectStore& folder, const StoredFile& file,
                      const seal::Identity& key) {
  const auto& groups = file.header.groups;
  std::vector<SnapshotId> reached;
  std::transform(groups.begin(), groups.end(), std::back_inserter(reached),
                 [](const auto& group) { return group.after; });
  const auto read = exports::read_pieces(folder, file, key, [&](const ExportPiece& piece) {
    const auto number = static_cast<std::size_t>(piece.group);
    const auto next = replication::read_piece(groups[number], reached[number], piece);
    reached[number] = next ? next.value() : reached[number];
    return next ? Result<void>() : next.error();
  });
  const bool is_all =
      std::equal(groups.begin(), groups.end(), reached.begin(), reached.end(),
                 [](const auto& group, const SnapshotId& last) { return group.last == last; });
  return !read || is_all ? read
                         : Error{ErrorCode::log_corrupt, "it lacks what its header promises"};
}

/// Takes `file` out of `store` if it is damaged.
/// An outage is an error: otherwise an older export would be restored in its place.
Result<void> check_content(store::ObjectStore& folder, const StoredFile& file,
                           const seal::Identity& key, Store& store) {
  if (auto read = read_all(folder, file, key); !read) {
    if (exports::is_outage(read.error())) {
      return read;
    }
    store.bad.push_back({exports::file_name(file.header), read.error().detail});
    std::erase_if(store.files, [&file](const auto& other) { return other.header == file.header; });
  }
  return {};
}

/// What can be restored, all of which has been read: what is damaged is no part of it.
Result<Restorable> find_whole(store::ObjectStore& folder, Store store, const seal::Identity& key) {
  std::set<std::string> checked;
  while (true) {
    auto found = exports::restorable(store);
    const auto bad_before = store.bad.size();
    for (const auto& file : found.chain) {
      const bool is_new = checked.insert(exports::file_name(file.header)).second;
      if (const auto read = is_new ? check_content(folder, file, key, store) : Result<void>();
          !read) {
        return read.error();
      }
    }
    if (store.bad.size() == bad_before) {
      return found;
    }
  }
}

/// What is whole by the newest of `lists` by which anything is, and that one's serial.
Result<std::pair<Restorable, std::uint64_t>> read_store(store::ObjectStore& folder,
                                                        const Cluster& cluster,
                                                        const std::vector<SignedList>& lists,
                                                        const seal::Identity& key) {
  const auto names = exports::list_files(folder);
  if (!names) {
    return names.error();
  }
  std::string why;
  for (const auto& [bytes, list] : lists) {
    auto headers = exports::read_headers(folder, names.value(), list, key.keys.exchange);
    auto whole = headers ? find_whole(folder, std::move(headers.value()), key) : headers.error();
    if (!whole) {
      return whole.error();
    }
    auto& found = whole.value();
    if (found.chain.empty()) {
      why = why.empty() && !found.missing.empty()
                ? fmt::format(": {}: {}", found.missing.back().file, found.missing.back().why)
                : why;
      continue;
    }
    const auto groups = found.chain.back().header.groups.size();
    return groups == cluster.groups
               ? Result<std::pair<Restorable, std::uint64_t>>({std::move(found), list.serial})
               : Error{ErrorCode::value_invalid,
                       fmt::format("the exports have {} groups, and cluster.toml {}: take the one "
                                   "that the directories had",
                                   groups, cluster.groups)};
  }
  return Error{ErrorCode::not_found,
               fmt::format("{} has no export that is whole{}", folder.location(), why)};
}

Result<Target> target_of(const RestoreFlags& flags, const NodeOptions& options,
                         const Cluster& cluster) {
  if (flags.folder.data.empty()) {
    return flags.dry_run ? Result<Target>(Target{})
                         : Error{ErrorCode::value_invalid,
                                 "--data FOLDER says which directory gets the accounts: only "
                                 "--dry-run goes without"};
  }
  auto nodes = load_current_node_list(options.node_list, cluster, wall_now());
  auto directory = nodes ? open_stopped(options.data) : nodes.error();
  const auto listed = directory
                          ? check_listed(cluster.name, nodes.value().list, directory.value()->id(),
                                         directory.value()->data(), "it would not start")
                          : Result<void>(directory.error());
  return listed
             ? Result<Target>(Target{std::move(nodes.value().list), std::move(directory.value())})
             : listed.error();
}

/// A server that is rebuilt needs no settings but cluster.toml.
Result<NodeOptions> restore_options(const RestoreFlags& flags) {
  if (flags.root.empty()) {
    return options_of(flags.folder);
  }
  NodeOptions options;
  options.data = std::filesystem::path(flags.folder.data) / "directory";
  options.cluster = flags.folder.cluster.empty() ? options.data.parent_path() / trust::cluster_file
                                                 : std::filesystem::path(flags.folder.cluster);
  options.node_list = options.cluster.parent_path() / "node_list";
  if (!is_there(options.cluster)) {
    return Error{ErrorCode::not_found, options.cluster.string() +
                                           " is not there: give --cluster a copy of cluster.toml, "
                                           "which every server and every household has"};
  }
  return options;
}

/// A wrong root key fails here, before anything is written, unless it comes from a pipe, which can
/// be read only once.
Result<void> check_root(const RestoreFlags& flags, const Cluster& cluster, BytesView signed_list) {
  if (std::error_code ignored;
      flags.root.empty() || std::filesystem::is_fifo(flags.root, ignored)) {
    return {};
  }
  const auto root = trust::load_root(flags.root, cluster, signed_list);
  return root ? Result<void>() : root.error();
}

/// Its directory is there only if the command is repeated.
Result<Target> rebuilt_target_of(const RestoreFlags& /*flags*/, const NodeOptions& options,
                                 const Cluster& /*cluster*/) {
  if (!is_there(options.data / "identity")) {
    return Target{};
  }
  auto directory = open_stopped(options.data);
  return directory ? Result<Target>(Target{{}, std::move(directory.value())}) : directory.error();
}

/// Finds the files of a `hearth serve`. Those that its folder has already stay.
Result<void> look_for_server_files(const RestoreFlags& flags, Scene& scene) {
  const auto& directory = scene.target.directory;
  const auto server = directory ? exports::server_above(directory->data()) : std::nullopt;
  for (const auto& listed : servers_of(scene.target.nodes)) {
    scene.address = listed.id() == directory->id() ? listed.address : scene.address;
  }
  auto own = server ? exports::read_server_files(*server) : Result(exports::ServerFiles{});
  auto saved =
      own ? exports::load_server_files(*scene.folder, scene.lost.list, scene.key, scene.address)
          : own.error();
  if (!saved) {
    return saved.error();
  }
  auto& [files, bad] = saved.value();
  if (const auto edges = files.extract(known_edges_file)) {
    scene.edges = parse_known_edges(Bytes(edges.mapped().begin(), edges.mapped().end()));
  }
  if (server || !flags.root.empty() || (!directory && !files.empty())) {
    own.value().merge(files);
    scene.report.server_files = std::move(own.value());
  }
  auto& missing = scene.report.found.missing;
  missing.insert(missing.end(), bad.begin(), bad.end());
  return {};
}

/// Whether `directory` is as a restore of `groups` leaves it; else it has to be new.
Result<bool> is_done(const StoppedDirectory& directory,
                     const std::vector<replication::ExportedGroup>& groups) {
  std::size_t unused = 0;
  std::size_t restored = 0;
  for (std::uint32_t number = 0; number < groups.size(); ++number) {
    const auto is_new = replication::is_unused(directory.log(), GroupId{number});
    const auto is_restored = is_new ? replication::is_restored(directory.log(), GroupId{number},
                                                               groups[number].last, directory.id())
                                    : is_new;
    if (!is_restored) {
      return is_restored.error();
    }
    unused += is_new.value() ? 1 : 0;
    restored += is_restored.value() ? 1 : 0;
  }
  return unused == groups.size() || restored == groups.size()
             ? Result<bool>(restored == groups.size())
             : Error{ErrorCode::already_exists,
                     directory.data().string() +
                         " has accounts already: make a new directory with `hearth node init "
                         "directory`"};
}

/// Directories of before that could still be let in.
std::vector<seal::ListedNode> lost_but_listed(const std::vector<SignedList>& before,
                                              const Target& target) {
  std::vector<seal::ListedNode> found;
  const auto& now = target.nodes.nodes;
  std::copy_if(now.begin(), now.end(), std::back_inserter(found), [&](const auto& node) {
    const auto id = node.id();
    return id != target.directory->id() &&
           std::any_of(before.begin(), before.end(), [&id](const SignedList& list) {
             const auto* then = list.list.find(id);
             return then != nullptr && then->role == Role::directory;
           });
  });
  return found;
}

Result<Scene> look(const RestoreFlags& flags) {
  const auto address =
      flags.root.empty() ? Result(seal::Endpoint{}) : parse_server_address(flags.address);
  const auto options = address ? restore_options(flags) : address.error();
  auto cluster = options ? load_cluster(options.value().cluster) : options.error();
  auto key = cluster ? load_identity(flags.key) : cluster.error();
  const auto find_target = flags.root.empty() ? target_of : rebuilt_target_of;
  auto target = key ? find_target(flags, options.value(), cluster.value()) : key.error();
  const auto opened =
      target ? exports::open_exports(flags.from, cluster.value().name) : target.error();
  if (!opened) {
    return opened.error();
  }
  auto& folder = *opened.value();
  const auto known = exports::exported_lists(
      folder, cluster.value(),
      {options.value().node_list, flags.exported_under, flags.accepts_removed_root});
  const auto checked =
      known ? check_root(flags, cluster.value(), known.value().newest.bytes) : known.error();
  auto found = checked ? read_store(folder, cluster.value(), known.value().lists, key.value())
                       : checked.error();
  if (!found) {
    return found.error();
  }
  auto& [restorable, serial] = found.value();
  Scene scene{std::move(cluster.value()), key.value(), std::move(target.value()), false, {}};
  scene.report = {scene.cluster.name, {}, folder.location(), serial, std::move(restorable), {}};
  scene.folder = opened.value();
  scene.address = address.value();
  scene.newest = known.value().newest;
  for (const auto& each : known.value().lists) {
    scene.lost = each.list.serial == serial ? each : scene.lost;
  }
  if (const auto& directory = scene.target.directory) {
    const auto done = is_done(*directory, scene.report.found.chain.back().header.groups);
    if (!done) {
      return done.error();
    }
    scene.was_done = done.value();
    scene.report.directory = NewDirectory{directory->id(), directory->data()};
    scene.report.lost_but_listed = lost_but_listed(known.value().lists, scene.target);
  }
  const auto looked = look_for_server_files(flags, scene);
  return looked ? Result<Scene>(std::move(scene)) : looked.error();
}

/// Writes the rows of all groups, which mean nothing yet.
Result<void> bring_rows(const Scene& scene) {
  std::vector<GroupRestore> groups;
  for (std::uint32_t number = 0; number < scene.cluster.groups; ++number) {
    groups.emplace_back(GroupId{number}, scene.target.directory->log());
  }
  for (const auto& file : scene.report.found.chain) {
    const auto take = [&](const ExportPiece& piece) -> Result<void> {
      const auto number = static_cast<std::size_t>(piece.group);
      auto append = groups[number].add(file.header.groups[number], piece);
      if (!append || !append.value()) {
        return append ? Result<void>() : append.error();
      }
      return scene.target.directory->write({std::move(*append.value())});
    };
    if (auto read = exports::read_pieces(*scene.folder, file, scene.key, take); !read) {
      return Error{read.error().code, exports::file_name(file.header) + ": " + read.error().detail};
    }
  }
  const auto& wanted = scene.report.found.chain.back().header.groups;
  const bool is_all = std::equal(groups.begin(), groups.end(), wanted.begin(), wanted.end(),
                                 [](const GroupRestore& group, const auto& exported) {
                                   return group.last() == exported.last;
                                 });
  return is_all ? Result<void>()
                : Error{ErrorCode::log_corrupt, "the exports lack what their headers promise"};
}

/// In one batch: all groups count, or none.
Result<void> make_them_count(const Scene& scene) {
  std::vector<storage::Append> appends;
  for (const auto& group : scene.report.found.chain.back().header.groups) {
    const GroupId id{static_cast<std::uint32_t>(appends.size())};
    appends.push_back(replication::restored_group(id, group.last, scene.target.directory->id()));
  }
  return scene.target.directory->write(std::move(appends));
}

/// Makes a server that is listed alone, and its directory the target.
Result<void> rebuild(const RestoreFlags& flags, Scene& scene) {
  scene.target = {};
  const auto lock = DataFolder::open(flags.folder.data, ServerFolder::role);
  // Households that have followed a root change take no list without it.
  const bool is_changed = !seal::continues_roots(scene.lost.bytes, scene.newest.bytes);
  auto nodes = lock ? exports::rebuild_server(
                          {lock.value()->path(), scene.address, flags.root}, scene.cluster,
                          is_changed ? scene.newest : scene.lost,
                          scene.report.server_files.value_or(exports::ServerFiles{}), wall_now())
                    : lock.error();
  auto directory = nodes ? open_stopped(lock.value()->path() / "directory") : nodes.error();
  if (!directory) {
    return directory.error();
  }
  scene.report.directory = NewDirectory{directory.value()->id(), directory.value()->data()};
  scene.target = {std::move(nodes.value()), std::move(directory.value())};
  return {};
}

Result<void> bring_server_files(const Scene& scene) {
  const auto server = exports::server_above(scene.target.directory->data());
  const auto& files = scene.report.server_files;
  return server && files ? exports::restore_server_files(*server, *files) : Result<void>();
}

/// Interrupted anywhere, it leaves a new directory that can be restored, or all groups restored.
Result<void> carry_out(const RestoreFlags& flags, Scene& scene) {
  const auto& listed = scene.report.lost_but_listed;
  auto done = listed.empty()
                  ? confirm_loss(flags.yes_lose, scene.cluster.name)
                  : Error{ErrorCode::value_invalid,
                          fmt::format("the node list still names {} of the directories that are "
                                      "lost: sign one without them, and give it to all nodes",
                                      listed.size())};
  done = done && !flags.root.empty() ? rebuild(flags, scene) : done;
  done = done ? bring_server_files(scene) : done;
  done = done ? restore_known_edges(scene.target.directory->data(), scene.edges, wall_now()) : done;
  done = done ? follow_node_list(scene.target.directory->data(), scene.cluster, scene.target.nodes)
              : done;
  done = done ? bring_rows(scene) : done;
  done = done ? write_file(scene.target.directory->data() / "restored",
                           exports::restore_json(scene.report, std::nullopt), 0600)
              : done;
  return done ? make_them_count(scene) : done;
}

Result<void> restore(const RestoreFlags& flags) {
  auto scene = look(flags);
  if (!scene) {
    return scene.error();
  }
  if (!flags.json) {
    fmt::print("{}", exports::restore_text(scene.value().report));
    static_cast<void>(flush_stdout());
  }
  const bool was_done = scene.value().was_done;
  const bool acts = !was_done && !flags.dry_run;
  const auto& [nodes, directory] = scene.value().target;
  const auto kept =
      choose_edges(scene.value().edges, nodes, {flags.kept_edges, acts && !flags.json});
  auto carried = kept ? Result<void>() : kept.error();
  carried = carried && acts ? carry_out(flags, scene.value()) : carried;
  if (carried && acts) {
    note_change(directory->data(), "restore", "from " + flags.from, flags.reason);
    carried = sign_edges(directory->data(), nodes, kept.value(), std::nullopt);
  }
  if (flags.json) {
    fmt::print("{}", exports::restore_json(scene.value().report, was_done || (acts && carried)));
  } else if (carried && acts && scene.value().report.server_files) {
    fmt::print(
        "done: this server is the only one\nnext: start `hearth serve`, resume the exports, and "
        "add "
        "other servers with empty folders.\nNever start the lost ones again.\n");
  } else if (carried) {
    fmt::print("{}", outcome_text(was_done, acts));
  }
  return carried;
}

}  // namespace

void add_restore_command(CLI::App& cluster, Invocation& invocation) {
  auto* command = cluster.add_subcommand(
      "restore",
      "When all directories are lost for good: give a new one, which is stopped, the newest state "
      "that a store has");
  const auto flags = std::make_shared<RestoreFlags>();
  add_stopped_folder_options(*command, flags->folder);
  command->get_option("--data")->required(false)->description(
      "Data folder of the new directory, which is stopped [--dry-run goes without]");
  command->add_option("--from", flags->from, "Folder of the store, or s3://BUCKET/PREFIX")
      ->required();
  command->add_option("--key", flags->key, "Secret key, FILE of `export-key`")->required();
  command->add_option("--exported-under", flags->exported_under,
                      "The node list of before the loss [the newest in the store]");
  command->add_flag("--accept-removed-root", flags->accepts_removed_root,
                    "Also take exports that were made under a root key that was removed since");
  command->add_option("--yes-lose", flags->yes_lose,
                      "Name of the cluster: all others are gone for good [asks on a terminal]");
  auto* root = command->add_option("--root", flags->root,
                                   "File of a root key: make a whole `hearth serve` in --data");
  auto* address = command->add_option("--public", flags->address,
                                      "With --root: HOST or HOST:PORT of a lost server");
  root->needs(address)->needs("--data");
  address->needs(root);
  add_keep_edge_option(*command, flags->kept_edges);
  add_reason_option(*command, flags->reason);
  command->add_flag("--dry-run", flags->dry_run, "Only say what would come back, and what is lost");
  command->add_flag("--json", flags->json, "Print JSON");
  command->callback([flags, &invocation] { report(invocation, restore(*flags)); });
}

}  // namespace hearth::cli
