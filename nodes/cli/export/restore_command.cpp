// cluster restore

#include "actors/replication/group_restore.hpp"
#include "nodes/cli/command.hpp"
#include "nodes/cli/export/export_text.hpp"
#include "nodes/cli/recovery/stopped_folder.hpp"
#include "nodes/cluster/admin/store_folder.hpp"
#include "nodes/common/support/data_folder.hpp"
#include "nodes/common/support/files.hpp"
#include "nodes/common/support/node_list_file.hpp"
#include "nodes/common/support/time_text.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <algorithm>
#include <chrono>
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

/// The node lists of before the loss, newest first.
Result<std::vector<SignedList>> lists_of(const RestoreFlags& flags, store::ObjectStore& folder,
                                         const Cluster& cluster) {
  if (flags.exported_under.empty()) {
    auto lists = exports::load_lists(folder, cluster);
    return lists && lists.value().empty()
               ? Error{ErrorCode::not_found,
                       fmt::format("{} has no node list that a root key of {} has signed, so it "
                                   "holds no exports of this cluster: check --from",
                                   folder.location(), cluster.name)}
               : std::move(lists);
  }
  auto list = load_node_list(flags.exported_under, cluster);
  return list ? Result<std::vector<SignedList>>(std::vector{std::move(list.value())})
              : list.error();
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
  const auto options = options_of(flags.folder);
  auto cluster = options ? load_cluster(options.value().cluster) : options.error();
  auto key = cluster ? load_identity(flags.key) : cluster.error();
  auto target = key ? target_of(flags, options.value(), cluster.value()) : key.error();
  const auto opened =
      target ? exports::open_exports(flags.from, cluster.value().name) : target.error();
  if (!opened) {
    return opened.error();
  }
  auto& folder = *opened.value();
  const auto lists = lists_of(flags, folder, cluster.value());
  auto found =
      lists ? read_store(folder, cluster.value(), lists.value(), key.value()) : lists.error();
  if (!found) {
    return found.error();
  }
  auto& [restorable, serial] = found.value();
  Scene scene{std::move(cluster.value()), key.value(), std::move(target.value()), false, {}};
  scene.report = {scene.cluster.name, {}, folder.location(), serial, std::move(restorable), {}};
  scene.folder = opened.value();
  if (const auto& directory = scene.target.directory) {
    const auto done = is_done(*directory, scene.report.found.chain.back().header.groups);
    if (!done) {
      return done.error();
    }
    scene.was_done = done.value();
    scene.report.directory = NewDirectory{directory->id(), directory->data()};
    scene.report.lost_but_listed = lost_but_listed(lists.value(), scene.target);
  }
  return scene;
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

/// Interrupted anywhere, it leaves a new directory that can be restored, or all groups restored.
Result<void> carry_out(const RestoreFlags& flags, const Scene& scene) {
  const auto& listed = scene.report.lost_but_listed;
  auto done = listed.empty()
                  ? confirm_loss(flags.yes_lose, scene.cluster.name)
                  : Error{ErrorCode::value_invalid,
                          fmt::format("the node list still names {} of the directories that are "
                                      "lost: sign one without them, and give it to all nodes",
                                      listed.size())};
  done = done ? follow_node_list(scene.target.directory->data(), scene.cluster, scene.target.nodes)
              : done;
  done = done ? bring_rows(scene) : done;
  done = done ? write_file(scene.target.directory->data() / "restored",
                           exports::restore_json(scene.report, std::nullopt), 0600)
              : done;
  return done ? make_them_count(scene) : done;
}

Result<void> restore(const RestoreFlags& flags) {
  const auto scene = look(flags);
  if (!scene) {
    return scene.error();
  }
  if (!flags.json) {
    fmt::print("{}", exports::restore_text(scene.value().report));
    static_cast<void>(flush_stdout());
  }
  const bool was_done = scene.value().was_done;
  const bool acts = !was_done && !flags.dry_run;
  auto carried = acts ? carry_out(flags, scene.value()) : Result<void>();
  if (flags.json) {
    fmt::print("{}", exports::restore_json(scene.value().report, was_done || (acts && carried)));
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
  command->add_option("--yes-lose", flags->yes_lose,
                      "Name of the cluster: all others are gone for good [asks on a terminal]");
  command->add_flag("--dry-run", flags->dry_run, "Only say what would come back, and what is lost");
  command->add_flag("--json", flags->json, "Print JSON");
  command->callback([flags, &invocation] { report(invocation, restore(*flags)); });
}

}  // namespace hearth::cli
